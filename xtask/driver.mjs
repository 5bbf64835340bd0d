// Downloads the chromedriver that fits a Chrome, unless FOLDER has it, and prints its path.
//
//     node xtask/driver.mjs CHROME FOLDER [MIRROR]

import { Browser, detectBrowserPlatform, getInstalledBrowsers, install, resolveBuildId } from '@puppeteer/browsers';
import { chromium } from 'playwright-core';

const [executablePath, cacheDir, baseUrl] = process.argv.slice(2);
const browser = Browser.CHROMEDRIVER;

/** Chrome for Windows prints no version, so it is started and asked. */
async function chromeVersion() {
  const chrome = await chromium.launch({ executablePath });
  const version = chrome.version();
  await chrome.close();
  return version;
}

/** A driver fits if only the last number of its version differs. Not every release of Chrome has one of its own. */
async function driverFor(/** @type {string} */ version) {
  const build = version.split('.').slice(0, 3).join('.');
  const installed = (await getInstalledBrowsers({ cacheDir })).find((it) => it.buildId.startsWith(`${build}.`));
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
