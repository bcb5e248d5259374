/** `trace-pages.json`: files in `traces/` that are opened in the site's debugger. */
import { alertsOn, codeOn } from './pages.ts';
import type { Probe } from './probe.ts';
import type { Project } from './project.ts';
import type { Observation, Release } from './release.ts';
import type { Tab } from './tab.ts';
import { unpackTrace } from './unpack-trace.ts';

export function tracePages(release: Release, tab: Tab, project: Project): Probe[] {
  const files = (release.json('trace-pages.json') ?? []) as string[];
  return files.map((file) => [
    `trace page: ${file}`,
    (expected) => show(tab, project.path(unpackTrace(project, file)), expected),
  ]);
}

async function show({ page, open, idle, watch }: Tab, path: string, expected?: Observation): Promise<Observation> {
  await open('explore.html#/trace');
  await page.locator('input[type=file]').setInputFiles(path);
  // A design's trace has a verdict in its heading, and any other has the debugger's cursor.
  const opened = page.locator('h1[data-mark], [data-now-ms]');
  await opened.or(page.getByRole('alert')).first().waitFor();
  return watch(async () => {
    await idle();
    const [code] = await codeOn(page);
    return {
      opens: (await opened.count()) > 0,
      hasSimulation: (await page.getByRole('button', { name: 'simulation' }).count()) > 0,
      ...(code !== undefined && { code, fails: (await page.locator('h1[data-mark=harm]').count()) > 0 }),
      wrong: await alertsOn(page),
    };
  }, expected);
}
