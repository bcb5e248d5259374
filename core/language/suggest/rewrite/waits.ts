import { formatTime } from '../../parse/tokens.ts';
import { actionOf, partsOf, startsOf } from '../../build/setup.ts';
import type { Declaration } from '../../parse/script.ts';
import { type Rewrite, type ScriptContext } from './scene.ts';

/** Time enough to connect and take a free lock, at the usual network delay. */
const takingMs = 300;

/** When each asks for which lock. Known only if all of them take one lock and then work once. */
export function askingIn(declarations: readonly Omit<Declaration, 'line'>[]): NonNullable<ScriptContext['asking']> {
  const parts = partsOf(declarations.map((cast) => ({ line: 0, ...cast }))).filter(({ name }) => !name.startsWith('/'));
  const isPlain = parts.every(({ actions }) =>
    /^take work(?: write)?$/.test(actions.map(({ does }) => does).join(' ')),
  );
  if (!isPlain) return {};
  const starts = startsOf(parts, Math.min(...parts.map(({ actions }) => actionOf(actions, 'work')!.ms)));
  return Object.fromEntries(
    parts.map(({ name, actions }) => [name, { atMs: starts[name]!, path: actionOf(actions, 'take')!.path }]),
  );
}

/** `bo does not wait`, `bo waits forever` */
export function waitInOurWords(
  claim: string,
  { about, names, paths, asking = {} }: ScriptContext,
): Rewrite | undefined {
  const [, who = '', how = ''] = /^(?:the )?([\w-]+) (.+?)(?: for (?:the lock|it))?$/.exec(claim.toLowerCase()) ?? [];
  if (about !== 'take' || !names.includes(who)) return undefined;
  if (paths.length === 1 && /^(?:waits|blocks|hangs|is (?:stuck|blocked)) for ?ever$/.test(how))
    return { text: `${who} never holds the lock`, tells: [] };
  const asks = asking[who];
  if (!asks || !/^(?:does not|doesn't|never|won't|not) (?:(?:have|has|needs?) (?:to )?)?(?:wait|block)s?$/.test(how))
    return undefined;
  const limit = formatTime(asks.atMs + takingMs);
  return {
    text: `${who} holds ${paths.length > 1 ? asks.path : 'the lock'} before ${limit}`,
    tells: [`Without waiting, ${who} starts at ${formatTime(asks.atMs)} and has the lock before ${limit}`],
  };
}
