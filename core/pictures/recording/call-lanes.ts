/** The lanes of a recorded process's calls and breakers. */
import type { RecordedCall, RecordedTry, TryOutcome } from '../../analysis/facts/recording/calls.ts';
import { type GapPeriod, gapsFor } from '../../analysis/facts/recording/gaps.ts';
import type { RecordedPeriod } from '../../analysis/facts/recording/periods.ts';
import type { RecordedProcess } from '../../analysis/facts/recording/process.ts';
import { during } from '../timeline/spans.ts';
import { emptyLane, type Lane, type Mark, type Span } from '../timeline/timeline.ts';
import { breakerName, breakerStatuses, gapLabels } from './wording.ts';

/** Thinner rows couldn't be seen, so further calls share them. */
const mostRows = 16;

export function gapSpan({ fromMs, toMs, why }: GapPeriod): Span {
  const label = gapLabels[why];
  const tone = why === 'trimmed' ? 'done' : 'doubtful';
  return { fromMs, toMs, look: 'silent', tone, label, short: 'gap', means: `a gap: ${label}`, says: label };
}

export function timesOf({ fromMs, toMs }: RecordedPeriod): Pick<Span, 'fromMs' | 'toMs'> {
  return { fromMs, toMs };
}

const marksByOutcome: Readonly<Record<TryOutcome, Omit<Mark, 'atMs'>>> = {
  ok: { look: 'tick', tone: 'holds', says: 'succeeds' },
  failed: { look: 'stop', tone: 'harm', says: 'fails' },
  timedOut: { look: 'stop', tone: 'doubtful', says: 'times out' },
  cancelled: { look: 'stop', tone: 'done', says: 'is cancelled' },
  refused: { look: 'tick', tone: 'waits', says: 'is refused, and never sent' },
};

export function callsLane({ name, calls, freezes, gaps }: RecordedProcess): Lane | undefined {
  const hidden = gapsFor(gaps, 'calls');
  if (calls.length === 0 && !hidden.some(({ of }) => of === 'calls')) return undefined;
  const busyUntil: number[] = [];
  const [spans, marks]: [Span[], Mark[]] = [[], []];
  for (const call of calls) {
    const free = busyUntil.findIndex((seq) => seq <= call.fromSeq);
    const place = free < 0 ? busyUntil.length : free;
    busyUntil[place] = call.toSeq;
    const row = place % mostRows;
    spans.push(...spansOf(call).map((span) => ({ ...span, row })));
    for (const { outcome, toMs } of call.tries)
      if (outcome) marks.push({ ...marksByOutcome[outcome], atMs: toMs, row });
  }
  const rows = Math.min(mostRows, Math.max(1, busyUntil.length));
  const shared =
    busyUntil.length > mostRows ? ` Up to ${busyUntil.length} calls run at once, so some share a row.` : '';
  const frozen = during(spans, freezes, ({ label }) => ({ look: 'hatched', label, says: 'frozen' }));
  return {
    ...emptyLane,
    id: `${name}/calls`,
    name: `${name} calls`,
    rows,
    ...(rows > 1 && { rowsAre: `Calls that run at the same time have a row each.${shared}` }),
    spans: [...(rows > 1 ? spans : frozen), ...hidden.map((gap) => ({ ...gapSpan(gap), rows }))],
    marks: marks.sort((a, b) => a.atMs - b.atMs),
  };
}

function spansOf(call: RecordedCall): Span[] {
  return call.tries.flatMap((made, index): Span[] => {
    const waitEndMs = call.tries[index + 1]?.fromMs ?? call.toMs;
    const says = 'waits to try again';
    const wait: Span = {
      fromMs: made.toMs,
      toMs: waitEndMs,
      look: 'thin',
      tone: 'waits',
      label: says,
      short: 'waits',
      says,
    };
    return [trySpan(made), ...(made.nextMs === undefined ? [] : [wait])];
  });
}

function trySpan(made: RecordedTry): Span {
  const label = made.attempt === undefined ? 'call' : `try ${made.attempt}`;
  const short = made.attempt === undefined ? label : String(made.attempt);
  return { ...timesOf(made), look: 'thin', tone: 'calls', label, short, means: 'a call is under way', says: 'calls' };
}

export function breakerLanes(process: RecordedProcess): Lane[] {
  return process.breakers.map(({ address, states }) => ({
    ...emptyLane,
    id: address,
    name: `${process.name} ${breakerName(process, address)}`,
    spans: [
      ...states.map((period): Span => {
        const { text, tone } = breakerStatuses[period.state] ?? { text: period.state, tone: 'done' };
        return { ...timesOf(period), look: 'ground', tone, label: text, means: `the breaker is ${text}`, says: text };
      }),
      ...gapsFor(process.gaps, 'calls').map(gapSpan),
    ],
  }));
}
