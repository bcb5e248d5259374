/** A parsed fault as a sentence, a map or a decision. A text's first figure needs none of these, and so doesn't load them. */
import { refuseAmbiguity } from './ambiguity.ts';
import { parseFaultSentence, type FaultSentence } from './faults.ts';
import { formatTimeOfDay } from '../../../text/duration.ts';
import { typedName } from './spellings.ts';
import {
  canInject,
  classifyTarget,
  describeRefusal,
  roundToMicros,
  expandFault,
  faultKinds,
  type FaultMapLabels,
  type FaultTarget,
} from '../../../simulator/scenario/faults.ts';
import { formatDecision } from '../../../simulator/scenario/decision.ts';
import { counted } from '../../../text/count.ts';
import type { Script } from './script.ts';
import { tokenize } from './tokens.ts';

/** @returns `2 s: pause ana for 6 s`, which parses to the same fault. */
export function formatFaultSentence(
  { type, targets, forMs, byMs = 0, nth }: FaultSentence,
  atMs: number,
  script: Pick<Script, 'spellings' | 'settings'> = { settings: {} },
): string {
  // A target may have an article.
  const names = targets.map((target) => target.replace(/\S+$/, (id) => typedName(id, script)));
  const duration = /(?<=(?:for|by) )\{time\}/;
  const seconds = (ms: number) => `${Number((ms / 1000).toFixed(6))} s`;
  const { pattern } = faultKinds[type].sentences!.find(
    ({ pattern, sign = 1 }) =>
      duration.test(pattern) === (forMs !== undefined) &&
      pattern.includes('{count}') === (nth !== undefined) &&
      sign * byMs >= 0,
  )!;
  const sentence = pattern
    .replace(duration, seconds(forMs!))
    .replace('{time}', seconds(Math.abs(byMs)))
    .replace('{count}', String(nth))
    .replace('next', 'the next')
    .replace(/^lose /, 'lose a ')
    .replace(/\{\w+\}( to \{thing\})?/, (_, to?: string) => names.join(to ? ' to ' : ' and '));
  const { clockMs } = script.settings;
  return `${clockMs === undefined ? seconds(atMs) : formatTimeOfDay(clockMs + atMs)}: ${sentence}`;
}

/** @returns the first fault of a text that has a duration and a map, with the map's labels. */
export function findMappedFault<Line extends { fault: FaultSentence }>(
  lines: readonly Line[],
): (Line & { labels: FaultMapLabels }) | undefined {
  const found = lines.find(({ fault }) => fault.forMs !== undefined && faultKinds[fault.type].map);
  return found && { ...found, labels: faultKinds[found.fault.type].map! };
}

/**
 * Translates a sentence for `--decide` into link forms, which are what a trace's header stores.
 *
 * @param servers the ZooKeeper servers of the run.
 * @returns `['pause:ana@2000-8000']` for `2 s: pause ana for 6 s`.
 * @throws {RangeError} with a one-line message.
 */
export function decisionsInSentence(text: string, servers: readonly string[]): string[] {
  refuseAmbiguity(text);
  const tokens = tokenize(text.replaceAll('’', "'"));
  const colon = tokens.findIndex((token) => token.text === ':');
  const fault = parseFaultSentence(tokens.slice(colon + 1));
  if (!fault) throw new RangeError(`"${text}" is not a fault; for example: "2 s: pause ana for 6 s"`);
  const what = text.slice(tokens[colon + 1]!.from);
  const [time] = tokens;
  if (colon !== 1 || time?.kind !== 'time') throw new RangeError(`"${text}" needs a time, as in "2 s: ${what}"`);
  const { type, targets } = fault;
  if (canInject('simulator', type, 'message'))
    throw new RangeError(
      `"${what}" works only in a scenario; a lesson names the message, as in drop:bo>server-1:exists:2`,
    );
  const isSupported = (target: FaultTarget) => target !== 'work' && canInject('simulator', type, target);
  if (!targets.every((name) => isSupported(classifyTarget(type, name))))
    throw new RangeError(describeRefusal('simulator', what));
  const { needsServers } = faultKinds[type];
  const faults = expandFault(fault, roundToMicros(time.value), servers);
  if (faults.length === 0 || (needsServers && needsServers !== (servers.length > 1 ? 'several' : 'one')))
    throw new RangeError(`"${what}" doesn't work in a run with ${counted(servers.length, 'ZooKeeper servers')}`);
  return faults.map((fault) => {
    const end = fault.toMs !== undefined && { toMs: roundToMicros(fault.toMs) };
    return formatDecision({ type: 'fault', fault: { ...fault, ...end } });
  });
}
