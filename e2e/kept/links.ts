/** `links.json`: where each link leads, as the address bar shows it once the page has finished. */
import type { Story } from '../../lessons/kit/story/story.ts';
import type { Probe } from './probe.ts';
import type { Project } from './project.ts';
import type { Observation, Release } from './release.ts';
import { figureOf } from './story-file.ts';
import type { Tab } from './tab.ts';

/** The parameters of a run's address that are not knobs. */
const notKnobs = ['v', 'seed', 'do', 'at', 'record', 'beat', 'beside', 'kept', 'or'];

interface Sent {
  kind?: string;
  actor: string;
  to: string;
  message: { type: string; op?: string; request?: { op: string } };
}

export function links(release: Release, tab: Tab, project: Project): Probe[] {
  const all = (release.json('links.json') ?? []) as { what: string; link: string }[];
  return all.map(({ what, link }) => [`link: ${what} (${link})`, (expected) => follow(tab, project, link, expected)]);
}

async function follow(tab: Tab, project: Project, link: string, expected?: Observation): Promise<Observation> {
  const { struck: _struck, ...onThePage } = expected ?? {};
  await tab.open(link);
  // A complete link looks right in the address bar before its run has been made.
  await tab.idle();
  await tab.page.waitForFunction(
    () =>
      !/^#\/[^/]+\/[^?]+\?/.test(location.hash) ||
      document.querySelector('[data-now-ms], [role=alert], zootrope-figure') !== null,
  );
  const found = await tab.watch(async () => withStoredBeat(await look(tab), link, project), expected && onThePage);
  const { opens, query } = addressOf(tab.page.url());
  return query.has('do') ? { ...found, struck: await struckIn(project, opens, query) } : found;
}

/** A column rewrites a slide's number as the id of the figure that has replaced it, which is the same place. */
function withStoredBeat(found: Observation, link: string, { product }: Project): Observation {
  const [, lesson, number = ''] = /^([\w-]+)\.html#(\d+)$/.exec(link) ?? [];
  if (lesson === undefined) return found;
  const isThere = found['opens'] === `${lesson}#${figureOf(product, lesson, number)?.id}`;
  return isThere ? { ...found, opens: `${lesson}#${number}` } : found;
}

async function look({ page, idle }: Tab): Promise<Observation> {
  await idle();
  const { href, wrong, beats } = await page.evaluate(() => ({
    href: location.href,
    wrong: [...document.querySelectorAll('[role=alert]')].map((alert) => alert.textContent.trim()).join(' '),
    // A lesson's first screen has no figure yet, so its beats are counted in the story that the page carries.
    beats: (JSON.parse(document.getElementById('story')?.textContent ?? '{}') as Partial<Story>).beats?.length ?? 0,
  }));
  const { opens, query } = addressOf(href);
  return { opens, ...parametersOf(query), wrong, ...(beats > 1 && { beats }) };
}

export function parametersOf(query: URLSearchParams): Record<string, string> {
  const names = [...query.keys()].filter((name) => name !== 'v');
  return Object.fromEntries(names.map((name) => [name, query.getAll(name).join(' ')]));
}

/** `#/two-holders` and `two-holders.html` open the same lesson. */
export function addressOf(href: string): { opens: string; query: URLSearchParams } {
  const { pathname, hash } = new URL(href);
  const [path = '', query] = hash.split('?');
  const opens = path.startsWith('#/') ? path.slice(2) : pathname.slice(1).replace('.html', '') + path;
  return { opens, query: new URLSearchParams(query) };
}

/** A decision names a message by its place in the trace. @returns which message is in each of these places. */
export async function struckIn(project: Project, run: string, query: URLSearchParams): Promise<Record<string, string>> {
  const knobs = [...query].flatMap(([id, value]) => (notKnobs.includes(id) ? [] : ['--set', `${id}=${value}`]));
  const command = ['run', run, '--seed', query.get('seed')!, ...knobs, '--out', 'run.ndjson'];
  const struck: Record<string, string> = {};
  for (const decision of query.getAll('do')) {
    const place = /^(?:drop|delay|twice):(\d+)/.exec(decision)?.[1];
    if (place !== undefined) {
      const { exit, said } = await project.zootrope(command);
      struck[decision] = exit === 0 || exit === 1 ? messageAt(project.read('run.ndjson'), Number(place)) : said;
    }
    command.push('--decide', decision);
  }
  return struck;
}

function messageAt(trace: string, place: number): string {
  const { kind, actor, to, message } = JSON.parse(trace.split('\n')[1 + place] ?? '{}') as Sent;
  if (kind !== 'send') return `no message (${kind})`;
  return `${message.request?.op ?? message.op ?? message.type} from ${actor} to ${to}`;
}
