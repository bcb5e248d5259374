/** The sentences that a debugger can add to a text: the faults of one participant at an instant, and those of one message. */
import type { Decision } from '../../simulator/scenario/decision.ts';
import {
  type FaultKind,
  isServer,
  type MessageFault,
  partiesOf,
  roundToMicros,
  serverNames,
} from '../../simulator/scenario/faults.ts';
import { messageNames } from '../../trace/message-names.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { SendRecord } from '../../trace/record.ts';
import { buildSetup } from './build/builders.ts';
import { findInAny, participantsOf } from './build/participants.ts';
import { messageEnds } from './build/setup.ts';
import { validate } from './build/validate.ts';
import { formatFaultSentence } from './parse/convert-faults.ts';
import { type FaultSentence, faultsOf } from './parse/faults.ts';
import { parseText } from './parse/parse-text.ts';
import type { TextRun } from './run.ts';

/** A valid text and its run. */
export interface PlayedText extends Required<Pick<TextRun, 'script' | 'setup' | 'scenario' | 'run'>> {
  text: string;
}

/** @param participant as the trace names it. @returns those of freezing, cutting off and killing that this run can do to it. */
export function faultKindsOf(played: PlayedText, participant: string): FaultKind[] {
  return (['pause', 'partition', 'kill'] as const).filter((type) => {
    const lasts = type !== 'kill' || isServer(participant);
    return withProcessFault(played, participant, { type, ...(lasts && { forMs: outlastingMs(played) }) }, 0.001);
  });
}

/** @returns the text with a sentence for the decision; undefined if this run allows none. */
export function textWithDecision(played: PlayedText, decision: Decision): string | undefined {
  if ('message' in decision) return withMessageFault(played, decision);
  if (decision.type !== 'fault') return undefined;
  const { type, fromMs, toMs } = decision.fault;
  const lasting = toMs !== undefined && { forMs: roundToMicros(toMs - fromMs) };
  return withProcessFault(played, partiesOf(decision.fault)[0], { type, ...lasting }, fromMs);
}

/** The sentence gets the roundest time from `fromMs` on that comes before the next record. */
function withProcessFault(
  played: PlayedText,
  participant: string,
  kind: Omit<FaultSentence, 'targets'>,
  fromMs: number,
): string | undefined {
  const name = spellingOf(played, participant, 'last');
  if (name === undefined) return undefined;
  const fault = { ...kind, targets: [name] };
  const lagMs = lagOf(played, fault);
  if (lagMs === undefined) return undefined;
  const nextMs = played.run.trace.records.find(({ atMs }) => atMs >= fromMs)?.atMs ?? Infinity;
  const earliestMs = roundToMicros(fromMs - lagMs);
  const rounded = [1, 0.1, 0.01].map((unitMs) => roundToMicros(Math.ceil(earliestMs / unitMs) * unitMs));
  return withSentence(played, fault, rounded.find((ms) => ms + lagMs < nextMs) ?? earliestMs);
}

function withMessageFault(played: PlayedText, fault: MessageFault): string | undefined {
  const sends = played.run.trace.records.filter((record) => record.kind === 'send');
  const nameOf = messageNames();
  const sent = sends.find((record) => nameOf(record) === fault.message);
  if (!sent || fault.type === 'twice') return undefined;
  const targets = endsOf(sent).flatMap((end) => spellingOf(played, end, 'first') ?? []);
  if (targets.length < 2) return undefined;
  const link = endsOf(sent).join();
  const earlier = sends.filter((other) => other.seq < sent.seq && endsOf(other).join() === link);
  const previousMs = earlier.at(-1)?.atMs ?? -1;
  const rounded = [100, 10, 1, 0.1, 0.01].map((unitMs) => roundToMicros(Math.floor(sent.atMs / unitMs) * unitMs));
  const fromMs = rounded.find((ms) => ms > previousMs && ms <= sent.atMs) ?? sent.atMs;
  const ahead = earlier.filter(({ atMs }) => atMs >= fromMs).length;
  const message = { type: fault.type, targets, ...(ahead > 0 && { nth: ahead + 1 }) };
  return withSentence(played, fault.type === 'delay' ? { ...message, forMs: fault.byMs } : message, fromMs);
}

const endsOf = ({ actor, to }: SendRecord): string[] => [participantOf(actor), participantOf(to)];

/** @param which of its names: a single ZooKeeper server is first `the server`, and last `server-1`, which every fault accepts. */
export function spellingOf({ setup, scenario, script }: PlayedText, participant: string, which: 'first' | 'last') {
  const ends = [...messageEnds(setup, serverNames(scenario.ensemble?.servers ?? 0))];
  const name = ends.filter(([, end]) => end === participant).at(which === 'first' ? 0 : -1)?.[0];
  if (name === undefined) return undefined;
  const hasArticle = script.declarations.some(({ text = '' }) =>
    `${text.toLowerCase()} `.replaceAll(',', ' ').includes(`the ${name} `),
  );
  return (script.spellings?.get(name)?.hasArticle ?? hasArticle) || name === 'server' || name === 'breaker'
    ? `the ${name}`
    : name;
}

/** Long enough for a session, a lease or a caller's patience to run out. */
export function outlastingMs({ script, setup }: PlayedText): number {
  if (setup.holds === undefined) return 5000;
  const leaseMs = findInAny(participantsOf(script).clients, 'take')?.leaseMs;
  return Math.max(20_000, 2 * (script.settings.sessionTimeoutMs ?? setup.termMs ?? leaseMs ?? 0));
}

/** @returns how long after the time in its sentence a fault begins; undefined if it does nothing, like cutting the only server off from the others. */
export function lagOf({ setup, script }: PlayedText, sentence: FaultSentence): number | undefined {
  const fault = { ...sentence, targets: sentence.targets.map((name) => name.replace(/^the /, '')) };
  const { faults = [], cues = [] } = setup.inject?.(fault, 0) ?? {
    faults: faultsOf(fault, 0, script.settings.servers ?? 1),
  };
  return faults[0]?.fromMs ?? cues[0]?.atMs;
}

/** The sentence goes before the expectations that end the text. The language decides whether this run allows it. */
function withSentence(played: PlayedText, fault: FaultSentence, atMs: number): string | undefined {
  const sentence = formatFaultSentence(fault, atMs, played.script);
  const lines = played.text.split('\n');
  const at = lines.findLastIndex((line) => !/^\W*(expect|$)/i.test(line)) + 1;
  const text = lines.toSpliced(at, 0, sentence).join('\n');
  const { script, diagnostics } = parseText(text);
  const isValid = diagnostics.length === 0 && validate(script, buildSetup).diagnostics.length === 0;
  return isValid ? text : undefined;
}
