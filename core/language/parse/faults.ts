/** Turns the sentences of the fault catalogue into forms for the parser, and back into text. */
import { formatTimeOfDay } from '../../text/duration.ts';
import { typedName } from './spellings.ts';
import {
  allFaultKinds,
  canInject,
  classifyTarget,
  describeRefusal,
  roundToMicros,
  expandFault,
  faultKinds,
  serverNames,
  type Fault,
  type FaultKind,
  type FaultMapLabels,
  type FaultTarget,
  type SentenceForm,
} from '../../scenario/faults.ts';
import { formatDecision } from '../../scenario/decision.ts';
import { counted } from '../../text/count.ts';
import { form, matchAny, type Form } from './form.ts';
import type { Script } from './script.ts';
import { tokenize, type Token } from './tokens.ts';

/** A parsed fault, without its trigger. */
export interface FaultSentence {
  type: FaultKind;
  /** `server` if the sentence names none. For a message, its sender and its receiver. */
  targets: readonly string[];
  forMs?: number;
  /** How far a clock jumps, for example. */
  byMs?: number;
  /** Which message, if not the next. */
  nth?: number;
}

function faultForm(type: FaultKind, sentence: SentenceForm): Form<FaultSentence> {
  const { pattern, example, sign = 1 } = sentence;
  const slots = pattern.match(/(?:for |by )?\{\w+\}/g) ?? [];
  return form(pattern, example, (values) => {
    const fault: FaultSentence = { type, targets: ['server'] };
    for (const [index, { text, value, names }] of values.entries()) {
      if (slots[index]!.endsWith(' {time}')) fault.forMs = value;
      else if (slots[index] === '{time}') fault.byMs = sign * value;
      else if (slots[index] === '{count}') fault.nth = value;
      else if (slots[index - 1] === '{thing}') fault.targets = [...fault.targets, text];
      else fault.targets = slots[index] === '{who}' ? names : [text];
    }
    return fault;
  });
}

export const faultForms: readonly Form<FaultSentence>[] = allFaultKinds.flatMap((type) =>
  (faultKinds[type].sentences ?? []).map((sentence) => faultForm(type, sentence)),
);

/** @returns undefined if the tokens are not a fault. */
export function parseFaultSentence(tokens: readonly Token[]): FaultSentence | undefined {
  return matchAny(faultForms, tokens);
}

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

/** @returns the `Fault`s that a sentence of a text becomes on ZooKeeper, where the last server wins the first election. */
export function faultsOf(sentence: FaultSentence, atMs: number, servers: number): Fault[] {
  // A fault begins just after its trigger, except that a message which is sent at that instant can be lost.
  const fromMs = sentence.type === 'loseReply' || sentence.type === 'loseRequest' ? atMs : atMs + 0.001;
  return expandFault(sentence, fromMs, serverNames(servers));
}

/**
 * Translates a sentence for `--decide` into link forms, which are what a trace's header stores.
 *
 * @param servers the ZooKeeper servers of the run.
 * @returns `['pause:ana@2000-8000']` for `2 s: pause ana for 6 s`.
 * @throws {RangeError} with a one-line message.
 */
export function decisionsInSentence(text: string, servers: readonly string[]): string[] {
  const tokens = tokenize(text.replaceAll('’', "'"));
  const colon = tokens.findIndex((token) => token.text === ':');
  const fault = parseFaultSentence(tokens.slice(colon + 1));
  if (!fault) throw new RangeError(`"${text}" is not a fault; for example: "2 s: pause ana for 6 s"`);
  const what = text.slice(tokens[colon + 1]!.from);
  const [time] = tokens;
  if (colon !== 1 || time?.kind !== 'time') throw new RangeError(`"${text}" needs a time, as in "2 s: ${what}"`);
  const { type, targets } = fault;
  if (canInject('simulator', type, 'message'))
    throw new RangeError(`"${what}" works only in a text; a lesson names the message, as in drop:bo>server-1:exists:2`);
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
