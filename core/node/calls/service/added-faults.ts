/** Faults that a test injects become lines of the text, so that the trace replays without the test. */
import { shortestKillMs } from '../../../authoring/language/build/check-overload.ts';
import { participantsOf } from '../../../authoring/language/build/participants.ts';
import { objectOf, type Action } from '../../../authoring/language/parse/actions.ts';
import { refuseAmbiguity } from '../../../authoring/language/parse/ambiguity.ts';
import { typedName } from '../../../authoring/language/parse/spellings.ts';
import { parseFaultSentence } from '../../../authoring/language/parse/faults.ts';
import { parseText } from '../../../authoring/language/parse/parse-text.ts';
import { ParseError } from '../../../authoring/language/parse/diagnostic.ts';
import { limits } from '../../../authoring/language/parse/limits.ts';
import { parseSentence, type Sentence } from '../../../authoring/language/parse/parse-sentence.ts';
import { serviceFaults } from '../../../authoring/language/parse/script.ts';
import { findPeriod } from '../../../authoring/language/parse/period.ts';
import { normalizedLines, splitSentences, tokenize } from '../../../authoring/language/parse/tokens.ts';
import { formatValue } from '../../wire/argument-error.ts';
import { UsageError } from '../../../text/usage-error.ts';

export interface AddedFault {
  /** Without its start and duration: `kill the bank`. */
  what: string;
  fromMs: number;
  toMs: number;
  /** Whether its sentence takes `for 2 s`. That of a single message doesn't. */
  duration: 'none' | 'optional' | 'required';
  /** It is a capacity or a rate limit, which applies to the whole run. */
  isLimit?: true;
}

/** A caller and its service, as their text spells them. */
export interface CallEnds {
  caller: string;
  service: string;
}

export function callEndsOf(text: string): CallEnds {
  const { script } = parseText(text);
  const { clients, names } = participantsOf(script);
  const service = objectOf(clients[0]!.actions.find(({ does }) => does === 'call' || does === 'pay'))!;
  return { caller: typedName(names[0]!, script), service: typedName(service, script) };
}

/** Times count from `nowMs`. @throws {UsageError} */
export function readFaults(text: unknown, nowMs: number, ends: CallEnds): AddedFault[] {
  const lines = typeof text === 'string' && text.length <= limits.characters ? normalizedLines(text) : [];
  const sentences = splitSentences(lines.filter((line) => !line.startsWith('#')));
  if (sentences.length === 0) throw notAFault(text, ends);
  return sentences.map((sentence) => readFault(sentence.text, nowMs, ends));
}

function readFault(sentence: string, nowMs: number, ends: CallEnds): AddedFault {
  try {
    refuseAmbiguity(sentence);
  } catch (error) {
    throw new UsageError((error as RangeError).message);
  }
  const tokens = tokenize(sentence);
  if (findPeriod(tokens)) throw notAFault(sentence, ends);
  const [delay] = tokens[0]?.kind === 'time' && tokens[1]?.text === ':' ? tokens.splice(0, 2) : [];
  const [word, length] = tokens.at(-2)?.text === 'for' && tokens.at(-1)!.kind === 'time' ? tokens.splice(-2) : [];
  const what = sentence.slice(tokens[0]?.from, word?.from).trim();
  if (isLimit(what)) {
    if (delay ?? length) throw misplacedLimit(what, 'it can’t have a time or a duration');
    return { what, fromMs: 0, toMs: Infinity, duration: 'none', isLimit: true };
  }
  const [standsAlone, canLast] = [isFault(what), isFault(`${what} for 1 s`)];
  if (tokens.some(({ text }) => text === ':') || !(canLast || (standsAlone && !length)))
    throw notAFault(sentence, ends);
  const fromMs = nowMs + (delay?.value ?? 0);
  const duration = !canLast ? 'none' : standsAlone ? 'optional' : 'required';
  return { what, fromMs, toMs: fromMs + (length?.value ?? Infinity), duration };
}

function isFault(text: string): boolean {
  const sentence = sentenceIn(text);
  if (!sentence || !('declaration' in sentence)) return sentence !== undefined && 'scheduled' in sentence;
  const [action, ...more] = sentence.declaration.actions;
  return more.length === 0 && serviceFaults.includes(action!.does);
}

const limitVerbs: readonly Action['does'][] = ['serve', 'queue', 'allow', 'bucket'];

function isLimit(text: string): boolean {
  const sentence = sentenceIn(text);
  const { actions, atMs } = sentence && 'declaration' in sentence ? sentence.declaration : {};
  return atMs === undefined && actions?.every(({ does }) => limitVerbs.includes(does)) === true;
}

const scenarioPlace =
  'the scenario (the text of startService or zooServiceOptions, or the option "service" of zooConfig)';

export function secondLimit(what: string): UsageError {
  return new UsageError(`${formatValue(what)}: the service has such a limit already; change it in ${scenarioPlace}`);
}

export function misplacedLimit(what: string, why: string): UsageError {
  return new UsageError(
    `${formatValue(what)} is a limit for the service’s whole run, and ${why}; pass it to fault() before the first request, without a time, or put it in ${scenarioPlace}`,
  );
}

/** @returns undefined if the text is no sentence. @throws {UsageError} if it is one, but has a number that it can't have. */
function sentenceIn(text: string): Sentence | undefined {
  try {
    return parseSentence(text, []);
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    if (error.code === 'limit') throw new UsageError(error.message);
    return undefined;
  }
}

function notAFault(given: unknown, ends: CallEnds): UsageError {
  return new UsageError(`a fault is a sentence such as ${examplesFor(String(given), ends)}, not ${formatValue(given)}`);
}

/** @returns faults that work, in quotes: the one that the given words point to, or else one of each kind. */
export function examplesFor(given: string, { caller, service }: CallEnds): string {
  const status = /\b[45]\d\d\b(?! ?(?:m?s|sec|min|calls?|%))/.exec(given)?.[0];
  const failure = `${service} fails the next call with ${status ?? 500}`;
  const lostReply = `drop the next message from ${service} to ${caller}`;
  if (/retry.?after/i.test(given)) return `"${service} fails the next call with ${status ?? 429} and Retry-After 2 s"`;
  if (status !== undefined) return `"${failure}"`;
  if (/\blose a request\b/.test(given)) return `"drop the next message from ${caller} to ${service}"`;
  if (/\blose a reply\b/.test(given)) return `"${lostReply}"`;
  const lateReply = `delay the next message from ${service} to ${caller} by 5 s`;
  return `"kill ${service}", "pause ${service} for 5 s", "2 s: ${service} takes 3 s for 5 s", "${failure}", "${lostReply}" or "${lateReply}"`;
}

/** @returns the same delay, ending sooner. */
export function withDelay(fault: AddedFault, delayMs: number): AddedFault {
  const by = tokenize(fault.what).findLast(({ text }) => text === 'by')!;
  return { ...fault, what: `${fault.what.slice(0, by.to)} ${Math.ceil(delayMs)} ms` };
}

export function earliestEndMs({ what, fromMs }: AddedFault, text: string): number {
  const isKill = parseFaultSentence(tokenize(what))?.type === 'kill';
  return fromMs + (isKill ? shortestKillMs(participantsOf(parseText(text).script).resources) : 0);
}

export function withFaults(text: string, faults: readonly AddedFault[]): string {
  const lines = faults.map(({ what, fromMs, toMs, duration, isLimit }) => {
    if (isLimit) return what;
    const untilMs = toMs === Infinity && duration === 'required' ? Math.max(fromMs + 1, limits.runMs) : toMs;
    const period = untilMs === Infinity ? '' : ` for ${Math.ceil(untilMs - fromMs)} ms`;
    return `${Math.floor(fromMs)} ms: ${what}${period}`;
  });
  return [text.trimEnd(), ...lines].join('\n');
}
