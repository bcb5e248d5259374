/** What the pictures of a recording show, on the host's clock. */
import { stranger } from '../../core/analysis/check/gate-story.ts';
import { recordingOf } from '../../core/analysis/facts/recording.ts';
import type { TryOutcome } from '../../core/analysis/facts/recording/calls.ts';
import type { Interval } from '../../core/analysis/facts/steps.ts';
import { usesLock } from '../../core/pictures/recording/standing.ts';
import { partyIds } from '../../core/pictures/recording/wording.ts';
import type { Lane, Span, Timeline } from '../../core/pictures/timeline/timeline.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Trace } from '../../core/trace/record.ts';
import type { Drawn } from './match.ts';

const outcomes: Record<TryOutcome, string> = {
  ok: 'succeeded',
  failed: 'failed',
  timedOut: 'timedOut',
  cancelled: 'cancelled',
  refused: 'rejected',
};

/** A process that has not named itself yet, or whose namesake may still be running, has a longer name in the picture. */
export type NameOf = (shown: string | undefined) => string;

export function drawnOf(trace: Trace, nameOf: NameOf): Drawn[] {
  const { zeroMs } = trace.header.recording!;
  const { processes, holdings, expiries, account } = recordingOf(trace);
  const instant = (kind: string, what: string, atMs: number): Drawn => ({ kind, what, fromMs: zeroMs + atMs });
  const period = (kind: string, what: string, { fromMs, toMs }: Interval): Drawn => ({
    ...instant(kind, what, fromMs),
    toMs: zeroMs + toMs,
  });
  return [
    ...holdings.map((holding) => period('holder', nameOf(holding.who), holding)),
    ...account.falseBeliefs.map((belief) => period('false belief', nameOf(belief.who), belief)),
    ...expiries.map(({ who, session, atMs }) => instant('expiry', `${nameOf(who)} ${session}`, atMs)),
    ...account.excesses.map((excess) => period('overlap', 'too many', excess)),
    ...processes.flatMap(({ name: shown, beliefs, tries, breakers, freezes, absences }) => {
      const name = nameOf(shown);
      return [
        ...beliefs.filter(({ state }) => state === 'holding').map((belief) => period('belief', name, belief)),
        ...tries.map((made) =>
          period('try', `${name} try ${made.attempt} ${made.outcome ? outcomes[made.outcome] : 'unknown'}`, made),
        ),
        ...breakers.flatMap(({ states }) =>
          breakerStates(states.map((each) => period('breaker', `${name} ${each.state}`, each))),
        ),
        ...freezes.map((freeze) => period('freeze', name, freeze)),
        ...absences.filter(({ how }) => how === 'killed').map(({ fromMs }) => instant('death', name, fromMs)),
      ];
    }),
  ];
}

/** The kinds that `drawnInLanes` reads. */
export const laneKinds: readonly string[] = ['holder', 'belief', 'false belief', 'band', 'breaker'];

/** The same once more, from the spans of the timeline, in case they stray from the facts. */
export function drawnInLanes({ lanes, bands }: Timeline, trace: Trace, nameOf: NameOf): Drawn[] {
  const { zeroMs } = trace.header.recording!;
  const contenders = recordingOf(trace).processes.filter(usesLock);
  const period = (kind: string, what: string, { fromMs, toMs }: Interval): Drawn => {
    return { kind, what, fromMs: zeroMs + fromMs, toMs: zeroMs + toMs };
  };
  const inLane = ({ id, spans: all }: Lane): Drawn[] => {
    const spans = all.filter(({ look }) => look !== 'silent' && look !== 'gap' && look !== 'none');
    if (id === partyIds.zookeeper)
      return joined(spans, ({ look }) => look === 'ghost').map((span) => {
        const who = span.says.replace(/’s$/, '');
        return period('holder', nameOf(who === stranger ? undefined : who), span);
      });
    const name = nameOf(participantOf(id));
    if (id.includes('/breaker'))
      return breakerStates(spans.map((span) => period('breaker', `${name} ${span.says}`, span)));
    if (!contenders.some((process) => process.name === id)) return [];
    const held = spans.filter(({ tone }) => tone === 'holds');
    return [
      ...joined(held).map((span) => period('belief', name, span)),
      ...joined(held.filter(({ wrong }) => wrong)).map((span) => period('false belief', name, span)),
    ];
  };
  return [...lanes.flatMap(inLane), ...bands.map((band) => period('band', nameOf(band.between[0]), band))];
}

/** A span is split where its look changes, as when its process freezes. */
function joined(spans: readonly Span[], continues: (span: Span) => boolean = () => true): Span[] {
  const whole: Span[] = [];
  for (const span of spans) {
    const last = whole.at(-1);
    if (last?.toMs === span.fromMs && continues(span) && (span.look !== 'ghost' || last.says === span.says))
      last.toMs = span.toMs;
    else whole.push({ ...span });
  }
  return whole;
}

/** After a restart, a breaker is found closed and then declared closed, which is one state. */
function breakerStates(periods: readonly Drawn[]): Drawn[] {
  const whole: Drawn[] = [];
  for (const period of periods) {
    const last = whole.at(-1);
    if (last?.what === period.what && last.toMs === period.fromMs) last.toMs = period.toMs!;
    else whole.push(period);
  }
  return whole;
}
