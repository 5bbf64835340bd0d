// Downloads the chromedriver that fits a Chrome, unless FOLDER has it, and prints its path.
//
//     node xtask/driver.mjs CHROME FOLDER [MIRROR]
//
// The library unpacks with yauzl where the system has no unzip, so package.json lists that too.

import { spawnSync } from 'node:child_process';
import { setGlobalProxyFromEnv } from 'node:http';
import { Browser, detectBrowserPlatform, getInstalledBrowsers, install, resolveBuildId, uninstall } from '@puppeteer/browsers';
import { chromium } from 'playwright-core';

const [executablePath, cacheDir, baseUrl] = process.argv.slice(2);
const browser = Browser.CHROMEDRIVER;
setGlobalProxyFromEnv();

/** Chrome for Windows prints no version, so it is started and asked. */
async function chromeVersion() {
  const chrome = await chromium.launch({ executablePath });
  const version = chrome.version();
  await chrome.close();
  return version;
}

/** The library lists a half-unpacked folder as installed, so a driver counts only if it starts. */
async function workingDriver(/** @type {string} */ build) {
  for (const driver of await getInstalledBrowsers({ cacheDir })) {
    if (!driver.buildId.startsWith(`${build}.`)) continue;
    if (spawnSync(driver.executablePath, ['--version']).status === 0) return driver;
    await uninstall({ browser, buildId: driver.buildId, platform: driver.platform, cacheDir });
  }
  return undefined;
}

/** A driver fits if only the last number of its version differs. Not every release of Chrome has one of its own. */
async function driverFor(/** @type {string} */ version) {
  const build = version.split('.').slice(0, 3).join('.');
  const installed = await workingDriver(build);
  try {
    return installed ?? (await install({ browser, buildId: version, cacheDir, baseUrl }));
  } catch (error) {
    const platform = detectBrowserPlatform();
    if (baseUrl || !platform) throw error;
    return install({ browser, buildId: await resolveBuildId(browser, platform, build), cacheDir });
  }
}

try {
  console.log((await driverFor(await chromeVersion())).executablePath);
} catch (error) {
  console.error(String(error));
  process.exitCode = 1;
}
