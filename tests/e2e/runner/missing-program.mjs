/** Thrown when the machine lacks a program that a test needs. The test then counts as skipped, with this message as its reason. */
export class Lacking extends Error {}
