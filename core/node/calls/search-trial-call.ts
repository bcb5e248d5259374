/**
 * Looks for a circuit breaker that stays half-open, because it records no outcome for some way in which its trial call fails.
 *
 * A sound breaker opens again after such a failure, and may then miss a deadline that was written for a single outage. So only
 * code that stops calling its service counts as a finding.
 */
import type { PlayedText } from '../../authoring/language/offer-faults.ts';
import { isSpoiled, verdictOfCalls } from '../../authoring/language/own-code/calls-verdict.ts';
import {
  finalSilenceOf,
  outagesFor,
  trialCallIn,
  type TrialCall,
} from '../../authoring/language/own-code/trial-call.ts';
import type { TextRun } from '../../authoring/language/run.ts';
import type { LostAs } from './virtual/options.ts';

/** @returns undefined if the lines conflict with the text's own, or take it beyond a limit. */
export type RunWith = (lines: readonly string[], lostAs?: LostAs) => Promise<TextRun | undefined>;

interface Probe {
  lines: readonly string[];
  lostAs?: LostAs | undefined;
}

export interface TrialSearch {
  /** The fault after which the code sends no more requests, and whether that breaks the text. */
  stuck?: Probe & { isBroken: boolean };
  /** The runs in which the code went on calling. */
  recovered: number;
  unjudged: number;
}

/** Code often treats each of these in a branch of its own. */
const statuses = [404, 429, 503];
const otherLosses = ['cut', 'stall', 'reset'] as const;

/** A sound breaker may wait this long for its trial call, and then stay open a few times as long as before. */
const patience = { timeoutMs: 60_000, openPeriods: 3 };

/** @param variesLoss false if the test has chosen what a lost message does. */
export async function searchTrialCall(calm: PlayedText, runWith: RunWith, variesLoss: boolean): Promise<TrialSearch> {
  const found: TrialSearch = { recovered: 0, unjudged: 0 };
  const { outage, trial } = (await findTrialCall(calm, runWith)) ?? {};
  if (!outage || !trial) return found;
  const probes: Probe[] = [
    ...[undefined, ...(variesLoss ? otherLosses : [])].map((lostAs) => ({ lines: [...outage, trial.drop], lostAs })),
    ...statuses.map((status) => ({ lines: [...outage, trial.failWith(status)] })),
  ];
  for (const probe of probes) {
    const played = await runWith(probe.lines, probe.lostAs);
    const isStuck = played && (await staysSilent(played, probe, trial, runWith));
    if (isStuck === undefined) found.unjudged++;
    else if (!isStuck) found.recovered++;
    else {
      const isBroken = verdictOfCalls(played, { isInSearch: true }).status === 'broken';
      if (isBroken) return { ...found, stuck: { ...probe, isBroken } };
      found.stuck ??= { ...probe, isBroken };
    }
  }
  return found;
}

/** Prefers an outage that visibly opens a breaker. If calls are rare, a breaker may open without refusing any. */
async function findTrialCall(
  calm: PlayedText,
  runWith: RunWith,
): Promise<{ outage: string[]; trial: TrialCall } | undefined> {
  let fallback: { outage: string[]; trial: TrialCall } | undefined;
  for (const outage of outagesFor(calm)) {
    const played = outage.length === 0 ? calm : await runWith(outage);
    const trial = played && trialCallIn(played, calm);
    if (trial?.followsRefusal) return { outage, trial };
    if (trial && trial.quietMs >= (fallback?.trial.quietMs ?? 0)) fallback = { outage, trial };
  }
  return fallback;
}

/** @returns undefined if no run is long enough to tell. */
async function staysSilent(
  played: TextRun,
  { lines, lostAs }: Probe,
  { caller, quietMs }: TrialCall,
  runWith: RunWith,
): Promise<boolean | undefined> {
  if (isSpoiled(played.run!.trace)) return undefined;
  const { fromMs, toMs } = finalSilenceOf(played, caller);
  if (fromMs >= toMs) return false;
  const enoughMs = Math.ceil(fromMs + patience.timeoutMs + patience.openPeriods * quietMs);
  if (toMs >= enoughMs) return true;
  // The callers go on until they can test every expectation.
  const longer = await runWith([...lines, `expect no failed call after ${enoughMs} ms`], lostAs);
  const silence = longer && finalSilenceOf(longer, caller);
  if (silence && silence.fromMs > fromMs) return false;
  return silence && silence.toMs >= enoughMs ? true : undefined;
}
