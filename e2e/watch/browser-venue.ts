/** A run inside a real Playwright test, which Chromium follows on the live page. */
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from 'playwright';
import { onTestFinished } from 'vitest';
import type { Recordings } from '../../core/node/recording/recordings.ts';
import { servePage } from '../../core/node/watch/serve-page.ts';
import { writeTrace } from '../../core/trace/ndjson.ts';
import { tracePath } from '../../core/trace/recording/watch-protocol.ts';
import { figureOf, runFixtureProject } from '../playwright/playwright-project.ts';
import { livePage, report } from './disagreements.ts';
import type { GateVenue } from './gate-runs.ts';
import type { Plan } from './plan.ts';
import { relayedServer } from './relayed-server.ts';
import { type Words, wordsIn } from './told.ts';

export async function browserVenue({ path, seed }: Plan, page: Page): Promise<GateVenue> {
  const player = createServer();
  await once(player.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => player.close().closeAllConnections());
  const env = { GATE: path, PLAYER: `http://127.0.0.1:${(player.address() as AddressInfo).port}` };
  const running = runFixtureProject('gate', {}, env);
  const ended = running.then(({ results }) => Promise.reject(new Error(JSON.stringify(results[0]?.errors))));
  const [request, response] = (await Promise.race([once(player, 'request'), ended])) as [
    IncomingMessage,
    ServerResponse,
  ];
  const query = new URL(request.url!, env.PLAYER).searchParams;

  async function onStart(followed: Recordings): Promise<void> {
    const served = await servePage(0, {
      status: () => ({ runId: String(seed), isExample: false }),
      trace: (lock) => writeTrace(followed.trace({ path: lock })),
      answer: () => false,
    });
    onTestFinished(served.close);
    await page.goto(served.url);
    await page.getByRole('heading', { name: 'Nothing has been recorded yet' }).waitFor();
  }

  async function ask(): Promise<Words> {
    // The page asks for the next trace only when it has drawn the last one.
    for (let poll = 0; poll < 2; poll++) await page.waitForResponse((answer) => answer.url().includes(tracePath));
    const headline = await page.getByRole('heading', { level: 1 }).innerText();
    response.end();
    const { results, remove } = await running;
    onTestFinished(remove);
    // A test that passes attaches nothing.
    const figure = results[0]!.attachments.find(({ name }) => name === 'zootrope-figure');
    return { [livePage]: headline, [report]: figure ? wordsIn(figureOf(figure.path!)) : '' };
  }

  const server = await relayedServer(query.get('connectString')!, path);
  return { server, receipts: query.get('receipts')!, onStart, ask };
}
