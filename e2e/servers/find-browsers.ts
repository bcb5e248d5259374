/**
 * Where the tests get their browsers from.
 *
 * Synchronous, so that a test runner's configuration can ask.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { chromium } from 'playwright';
import { findOrInstall, installAdvice, lookOrInstall, mayDownload } from './apt.ts';
import { announce, firstFound, withAdvice } from './finding.ts';
import type { Finding } from './finding.ts';

export interface Browser {
  executablePath: string;
  /** Where it comes from, for people. */
  from: string;
}

type Env = Readonly<Record<string, string | undefined>>;

/**
 * @returns Chromium, or all the reasons, with the command that would help. Where `$CHROMIUM_BIN` is set, it is that or
 *   none: another one would not be what was asked for.
 */
export function findChromium(env: Env = process.env): Finding<Browser> {
  if (env['CHROMIUM_BIN']) return chosen('CHROMIUM_BIN', env);
  // Ubuntu's package only points to a snap, so Chromium can still be missing after the install.
  const here = lookOrInstall(() => firstFound(debianChromium, playwrightChromium), ['chromium']);
  const finding = mayDownload() ? firstFound(() => here, download) : here;
  return withAdvice(finding, `${playwrightInstall}, or set CHROMIUM_BIN to the path of Chrome or Chromium`);
}

/**
 * @returns Chromium's headless shell, or else what `findChromium` finds. The shell has the same engine but builds no window
 *   and toolbar for each new context, which halves the cost of a short journey.
 */
export function findHeadlessChromium(env: Env = process.env): Finding<Browser> {
  if (env['CHROMIUM_BIN']) return findChromium(env);
  const shell = lookOrInstall(debianShell, ['chromium-headless-shell']);
  return shell.missing === undefined ? shell : findChromium(env);
}

/** @returns Firefox ESR, or why there is none. Playwright's own Firefox is another browser, and not looked for. */
export function findFirefox(env: Env = process.env): Finding<Browser> {
  if (env['FIREFOX_BIN']) return chosen('FIREFOX_BIN', env);
  return withAdvice(
    debianFirefox(),
    installAdvice(firefoxPackages, 'install Firefox ESR, and set FIREFOX_BIN to its path'),
  );
}

/** Separate from `findFirefox`, which Playwright's configuration calls even if only Chromium will run. */
export function installFirefox(): void {
  if (!process.env['FIREFOX_BIN']) lookOrInstall(debianFirefox, firefoxPackages);
}

/** @returns WebKitGTK's WebDriver server, if there is also a virtual display for it. */
export function findWebKit(): Finding<Browser> {
  return findOrInstall(debianWebKit, ['webkit2gtk-driver', 'xvfb', 'xauth']);
}

function debianWebKit(): Finding<Browser> {
  const programs = ['WebKitWebDriver', 'xvfb-run', 'xauth'].map((name) => at(`/usr/bin/${name}`, 'Debian’s package'));
  return programs.find(({ missing }) => missing !== undefined) ?? programs[0]!;
}

const firefoxPackages = ['firefox-esr'];
const debianChromium = () => at('/usr/bin/chromium', 'Debian’s package');
const debianShell = () => at('/usr/bin/chromium-headless-shell', 'Debian’s package');
const debianFirefox = () => at('/usr/bin/firefox-esr', 'Debian’s package');
const playwrightChromium = () => at(chromium.executablePath(), 'Playwright’s download');
const playwrightInstall = 'npx playwright install chromium';

function at(executablePath: string, from: string): Finding<Browser> {
  if (!existsSync(executablePath)) return { missing: `${from}: there is no ${executablePath}` };
  return { found: { executablePath, from } };
}

function chosen(variable: string, env: Env): Finding<Browser> {
  return withAdvice(at(env[variable]!, `$${variable}`), `correct or unset ${variable}`);
}

function download(): Finding<Browser> {
  const isRoot = process.getuid?.() === 0;
  const args = ['--no-install', 'playwright', 'install', ...(isRoot ? ['--with-deps'] : []), 'chromium'];
  announce(`running npx ${args.join(' ')}`);
  const { status } = spawnSync('npx', args, { stdio: ['ignore', process.stderr.fd, process.stderr.fd] });
  return status === 0 ? playwrightChromium() : { missing: `${playwrightInstall} failed` };
}
