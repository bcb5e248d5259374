/**
 * What the site of every documentation tool must pass. A placement is a fence in one of the places where the tool allows a
 * code block. Its `caption:` line names it, and the first `expect a late write` after that line is its claim.
 */
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { chromium, type Browser, type BrowserContextOptions, type Locator, type Page } from 'playwright';
import { globSync } from 'tinyglobby';
import { afterAll, beforeAll, expect, inject, onTestFinished, test, vi } from 'vitest';
import { installIn } from '../install.js';
import { findHeadlessChromium } from '../servers/find-browsers.ts';
import { quietChromium } from '../servers/quiet-chromium.ts';
import { serveFolder } from '../servers/serve-folder.ts';
import type { ServedPage } from '../servers/serve-page.ts';
import { needs } from '../suite/needs.ts';
import { sampleOf } from '../suite/sampled.ts';
import { SiteProject } from './site-project.ts';

export interface Placement {
  caption: string;
  /** The path of the built page, such as `/tabs/`. */
  page: string;
  /** Brings a hidden figure into view, for example by choosing its tab. */
  reveal?: (page: Page) => Promise<unknown>;
  /** For another claim than the usual one: the first `holds` in `file` is replaced by `fails`. */
  claim?: { file: string; holds: string; fails: string };
  /** What the failed build must print, if not the name of the claim's file and its line. */
  message?: string | RegExp;
}

export interface SiteOptions {
  /** The tool's folder, with the site in `fixtures`. If it has a package.json, that is installed. */
  folder: string;
  /** The shell command that builds the site, and the folder that it writes. */
  build: string;
  output: string;
  placements: readonly Placement[];
  /** How many false claims a sampled run tries, since each takes a build. */
  sample: number;
}

export interface Site {
  /** Shared by the tests of a file, so they must put back what they change. Every build after the first has a cache. */
  project: SiteProject;
  /** Opens a page of the first build, or a whole URL, until the test ends. The test fails if the page throws or asks another host for anything. */
  open: (path: string, options?: BrowserContextOptions) => Promise<Page>;
}

/** What only the check of a whole page finds. Each fails on its last line. */
const pageFailures = [
  {
    name: 'a false element',
    markdown: '<zootrope-figure lesson="two-holders">expect no harm</zootrope-figure>',
    message: '✗ expect no harm',
  },
  {
    name: 'a false written verdict',
    markdown: '```zootrope\nlesson: two-holders\n```\n\n> True. Ana is refused.',
    message: '✗ “Ana is refused.”',
  },
];

/** Adds the shared tests to a file or a `describe`. @returns the site for further tests, ready once they run. */
export function testSite({ folder, build, output, placements, sample }: SiteOptions): Site {
  // A test builds the site up to five times, and the first hook also installs the tool.
  vi.setConfig({ testTimeout: 600_000, hookTimeout: 900_000 });
  const found = findHeadlessChromium();
  let browser: Browser | undefined;
  let served: ServedPage | undefined;
  let project: SiteProject | undefined;

  beforeAll(async () => {
    const env = { ...process.env, NODE_ENV: undefined, NODE_EXTRA_CA_CERTS: inject('extraCaCerts') };
    if (existsSync(join(folder, 'package.json'))) installIn(folder, env);
    project = new SiteProject(folder);
    const built = await project.run(build);
    expect(built.status, built.output).toBe(0);
    served = await serveFolder(join(project.folder, output));
  });
  afterAll(async () => {
    served?.close();
    await Promise.all([browser?.close(), project?.remove()]);
  });

  async function open(path: string, options?: BrowserContextOptions): Promise<Page> {
    browser ??= await chromium.launch({ executablePath: found.found?.executablePath, args: [...quietChromium] });
    const { origin, href } = new URL(path, served!.origin);
    return openPage(browser, origin, href.slice(origin.length), options);
  }

  const views = [...new Set(placements.map(({ page }) => page))].flatMap((path) =>
    [1280, 360].map((width) => ({ path, width })),
  );
  test.for(views)('each figure of $path is visible and steps at $width px', needs(found), async ({ path, width }) => {
    const page = await open(path, { viewport: { width, height: 800 } });
    for (const { caption, reveal } of placements.filter((placement) => placement.page === path)) {
      await reveal?.(page);
      await expectSteppable(figureOf(page, caption), caption);
    }
  });

  test.for(sampleOf(placements, sample))('a false claim stops the build: $caption', async (placement) => {
    const { file, line, text } = falsified(join(folder, 'fixtures'), placement);
    const built = await project!.withFiles({ [file]: text }, () => project!.run(build));
    expect(built.status, built.output).toBeGreaterThan(0);
    expect(built.output).toMatch(placement.message ?? `${basename(file)}:${line}:`);
  });

  test.for(sampleOf(pageFailures, Math.min(sample, 1)))('$name stops the build', async ({ markdown, message }) => {
    // The end of a snippet's file may be in no page.
    const placement = placements.find(({ claim, caption }) => !claim && !caption.includes('snippet'))!;
    const { file } = falsified(join(folder, 'fixtures'), placement);
    const page = `${project!.read(file).trimEnd()}\n\n${markdown}\n`;
    const built = await project!.withFiles({ [file]: page }, () => project!.run(build));
    expect(built.status, built.output).toBeGreaterThan(0);
    expect(built.output).toContain(`${basename(file)}:${page.trimEnd().split('\n').length}: ${message}`);
  });

  return {
    get project() {
      return project!;
    },
    open,
  };
}

async function openPage(browser: Browser, origin: string, path: string, options?: BrowserContextOptions) {
  const page = await browser.newPage(options);
  page.setDefaultTimeout(60_000);
  const trouble: string[] = [];
  page.on('pageerror', (error) => trouble.push(error.message));
  await page.route(
    (url) => url.origin !== origin,
    (route) => {
      trouble.push(`a request to ${route.request().url()}`);
      return route.abort();
    },
  );
  onTestFinished(async () => {
    await page.close();
    expect(trouble).toEqual([]);
  });
  expect((await page.goto(origin + path))?.status(), path).toBe(200);
  return page;
}

/** The innermost figure with this caption, since a tool may put a figure of its own around ours. */
export function figureOf(page: Page, caption: string): Locator {
  // The verdicts follow the author's words.
  const hasText = new RegExp(`^\\s*${caption.replace(/\W/g, '\\$&')}(\\.|\\s*$)`);
  return page.locator('figcaption', { hasText }).locator('xpath=ancestor::figure[1]');
}

/** Expects one drawing of a readable size inside the window, which the buttons change. */
export async function expectSteppable(figure: Locator, name: string): Promise<void> {
  const steps = figure.getByRole('group', { name: 'Steps' });
  await steps.waitFor();
  // Of a step's two drawings, the one that doesn't fit the column has no width.
  const drawing = figure.locator('svg:visible');
  await expect.poll(() => drawing.count(), { message: `the drawings of "${name}"` }).toBe(1);
  const { x, width, height } = (await drawing.boundingBox())!;
  expect(Math.min(width, 2 * height), `the size of "${name}"`).toBeGreaterThan(150);
  expect(x, `the left edge of "${name}"`).toBeGreaterThanOrEqual(0);
  expect(x + width, `the right edge of "${name}"`).toBeLessThanOrEqual(figure.page().viewportSize()!.width + 1);
  await steps.getByRole('button', { name: 'Back' }).press('End');
  const last = await drawing.innerHTML();
  await steps.getByRole('button', { name: 'Back' }).press('Home');
  await steps.getByRole('button', { name: 'Next' }).click();
  await expect.poll(() => steps.textContent(), { message: `the step of "${name}"` }).toMatch(/(?<!\d)2 of \d/);
  expect(await drawing.innerHTML(), `the second step of "${name}"`).not.toBe(last);
}

/** @returns the file that has a placement's claim, the claim's line, and the file's text with the claim made false. */
function falsified(site: string, { caption, claim }: Placement): { file: string; line: number; text: string } {
  const linesOf = (file: string) => readFileSync(join(site, file), 'utf8').split('\n');
  const isCaption = (line: string) => line.trimEnd().endsWith(`caption: ${caption}`);
  const files = claim
    ? [claim.file]
    : globSync('**', { cwd: site, dot: true }).filter((f) => linesOf(f).some(isCaption));
  expect(files, `the files with the caption "${caption}"`).toHaveLength(1);
  const { holds = 'expect a late write', fails = 'expect no late write' } = claim ?? {};
  const lines = linesOf(files[0]!);
  const start = claim ? 0 : lines.findIndex(isCaption);
  const at = lines.findIndex((line, index) => index >= start && line.includes(holds));
  expect(at, `the line of "${holds}"`).toBeGreaterThanOrEqual(0);
  return { file: files[0]!, line: at + 1, text: lines.with(at, lines[at]!.replace(holds, fails)).join('\n') };
}
