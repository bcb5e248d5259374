import { formatTime } from './tokens.ts';
import { type Participant, actionOf } from '../build/setup.ts';
import { callingMs } from '../build/covered.ts';
import { isLayered } from '../build/participants.ts';
import { meant } from './nearest.ts';
import { clientsOn } from './services.ts';
import type { Settings } from './settings.ts';
import { Slip, type Diagnostic, type Script } from './script.ts';

/** More can’t be told apart in a figure, or take too long to run while somebody writes. */
const [mostParts, mostCalls, mostTries] = [60, 5000, 10_000];
export const longestMs = 600_000;

/** @throws {Slip} for what nobody could run, or ZooKeeper would silently make something else of. */
export function checkSetting(setting: Settings): void {
  const { sessionTimeoutMs = 10_000, servers = 1, latencyMs = 0, showMs = 0, client = 'kazoo' } = setting;
  const clients = Object.values(clientsOn).flat();
  if (!clients.includes(client))
    throw new Slip(`The clients are ${clients.join(', ')}`, `client ${meant(client, clients) ?? 'zookeeper'}`);
  const sessions = `ZooKeeper gives sessions of 4 s to 40 s, and not ${formatTime(sessionTimeoutMs)}`;
  if (sessionTimeoutMs < 4000) throw new Slip(sessions, 'session timeout 4 s');
  if (sessionTimeoutMs > 40_000) throw new Slip(sessions, 'session timeout 40 s');
  if (![1, 3, 5].includes(servers))
    throw new Slip(`There are 1, 3 or 5 servers, and not ${servers}`, `${servers > 4 ? 5 : 3} servers`);
  if (latencyMs > 1000)
    throw new Slip(`A message takes 1 s at most, and not ${formatTime(latencyMs)}`, 'network delay 1 s');
  if (showMs > longestMs) throw new Slip('A run lasts 10 min at most', 'show 10 min');
}

/** The same for what is seen only once all is read. */
export function outOfBounds(script: Script, parts: readonly Participant[]): Diagnostic[] {
  const { declarations, faults: strikes } = script;
  const diagnostics: Diagnostic[] = [];
  const forMs = callingMs(script);
  if (parts.length > mostParts)
    diagnostics.push({ line: declarations[0]!.line, message: `At most ${mostParts} can take part` });
  for (const { line, when, fault: strike } of strikes) {
    const atMs = 'atMs' in when ? when.atMs : when.byMs;
    if (atMs + (strike.forMs ?? 0) > longestMs) diagnostics.push({ line, message: 'A run lasts 10 min at most' });
  }
  for (const { line, actions } of declarations)
    if (actions.some((action) => 'ms' in action && action.ms > longestMs))
      diagnostics.push({ line, message: 'A run lasts 10 min at most' });
  const oftenMs = Math.min(...parts.map(({ actions }) => actionOf(actions, 'write')?.everyMs ?? Infinity));
  if (forMs / oftenMs > mostCalls)
    diagnostics.push({ line: parts[0]!.line, message: `At most ${mostCalls} writes in ${forMs / 1000} s` });
  const callers = parts.flatMap(({ actions }) => actionOf(actions, 'call') ?? []);
  const made = callers.reduce((sum, { everyMs }) => (everyMs === undefined ? sum : sum + forMs / everyMs), 0);
  const calls = isLayered(parts) ? made * callers.length : made;
  const tries = parts.flatMap(({ actions }) =>
    actionOf(actions, 'call') ? [actionOf(actions, 'try')?.times ?? 1] : [],
  );
  const again = Math.max(1, made) * (isLayered(parts) ? tries.reduce((a, b) => a * b, 1) : Math.max(1, ...tries));
  if (calls > mostCalls || again > mostTries) {
    const [many, most] =
      calls > mostCalls
        ? [`${Math.round(calls)} calls`, mostCalls]
        : [`up to ${Math.round(again)} calls, as they are tried again`, mostTries];
    diagnostics.push(
      tooOften(
        parts,
        `${many} in ${forMs / 1000} s; ${most} are the most`,
        Math.max(calls / mostCalls, again / mostTries),
      ),
    );
  }
  return diagnostics;
}

/** @param times how many times too often they call. */
function tooOften(parts: readonly Participant[], message: string, times: number): Diagnostic {
  const caller = parts.find(({ actions }) => actionOf(actions, 'call')?.everyMs !== undefined) ?? parts[0]!;
  const [rate] = /\b(?:\d+(?:\.\d+)? times (?:a|per) second|every \d\S* ?m?s)\b/i.exec(caller.text ?? '') ?? [];
  const perSecond = Math.floor(1000 / (actionOf(caller.actions, 'call')?.everyMs ?? Infinity) / times);
  const { line, text = '' } = caller;
  if (rate === undefined || perSecond < 1) return { line, message: `That’s ${message}` };
  const slower = `${perSecond} times a second`;
  return {
    line,
    message: `To call ${rate} makes ${message}. It runs with ${slower}`,
    suggestion: text.replace(rate, slower),
  };
}
