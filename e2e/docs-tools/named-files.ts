/** What the sites share whose tools keep rendered pages: a page with a fence for `seat.js` and one for `order.json`. */
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { Placement, Site } from './test-site.ts';

interface CachedSite {
  build: string;
  /** Where the two files are, and the built page that draws them. */
  folder: string;
  builtPage: string;
}

/** The first build has cached the page, which doesn't change. */
export function designFile(folder: string, page: string): Placement {
  const claim = { file: `${folder}/seat.js`, holds: "at('2s'", fails: 'at(0' };
  return { caption: 'From a design file', page, claim, message: 'The seat is sold once' };
}

export function testCache(site: Site, { build, folder, builtPage }: CachedSite): void {
  async function expectBuilt(word: string): Promise<void> {
    const { status, output } = await site.project.run(build);
    expect(status, output).toBe(0);
    expect(site.project.read(builtPage).includes(word), `the page has "${word}"`).toBe(true);
  }

  test('a build from the cache draws a changed machine, and stops twice at a changed design', async () => {
    const { project } = site;
    const [order, seat] = [`${folder}/order.json`, `${folder}/seat.js`];
    await expectBuilt('Paid');
    await project.withFiles({ [order]: project.read(order).replaceAll('Paid', 'Settled') }, async () => {
      await expectBuilt('Settled');
      await project.withFiles({ [seat]: project.read(seat).replace("at('2s'", 'at(0') }, async () => {
        for (const attempt of ['first', 'second']) {
          const { status, output } = await project.run(build);
          expect(status, `the ${attempt} build: ${output}`).toBe(1);
          expect(output).toContain('The seat is sold once');
        }
      });
    });
  });

  test('a build from the cache draws with another Zootrope of the same version', async () => {
    const { project } = site;
    await expectBuilt('data-pagefind-ignore');
    const { output } = await project.run('grep -rl data-pagefind-ignore node_modules/zootrope/dist/core');
    const scripts = output.trim().split('\n');
    const upgraded = scripts.map(
      (file) => [file, project.read(file).replace('data-pagefind-ignore', 'data-upgraded')] as const,
    );
    await project.withFiles(Object.fromEntries(upgraded), () => expectBuilt('data-upgraded'));
  });
}

/**
 * @param start the command that starts the server, but for its port.
 * @param path where the server has the markup of the two figures.
 */
export function testDevServer(site: Site, folder: string, start: string, path: string): void {
  test(`"${start}" shows a design that has become false, and goes on`, async () => {
    const { project } = site;
    const probe = createServer().listen(0, '127.0.0.1');
    await once(probe, 'listening');
    const { port } = probe.address() as AddressInfo;
    await once(probe.close(), 'close');
    const server = project.start(`${start} --host 127.0.0.1 --port ${port}`);
    onTestFinished(async () => {
      await server.stop();
    });
    const served = async () => (await fetch(`http://127.0.0.1:${port}${path}`)).text();
    const expectServed = (words: RegExp) =>
      expect
        .poll(async () => words.test(await served()) || server.output(), { timeout: 180_000, interval: 1000 })
        .toBe(true);
    await expectServed(/Paid/);
    const [order, seat] = [`${folder}/order.json`, `${folder}/seat.js`];
    await project.withFiles({ [seat]: project.read(seat).replace("at('2s'", 'at(0') }, async () => {
      await expectServed(/role=\\*"alert[^<]*The seat is sold once/);
      await project.withFiles({ [order]: project.read(order).replaceAll('Paid', 'Settled') }, () =>
        expectServed(/Settled/),
      );
    });
  });
}
