/** The lanes of a recorded process's calls and breakers. */
import type { RecordedCall, RecordedTry, TryOutcome } from '../../analysis/facts/recording/calls.ts';
import { type GapPeriod, gapsFor } from '../../analysis/facts/recording/gaps.ts';
import type { RecordedPeriod } from '../../analysis/facts/recording/periods.ts';
import type { RecordedProcess } from '../../analysis/facts/recording/process.ts';
import type { GateWords } from '../../analysis/check/gate-story.ts';
import { during } from '../timeline/spans.ts';
import { emptyLane, type Lane, type Mark, type Span } from '../timeline/timeline.ts';
import { failureLabel, failureOf, isUnclassified } from './call-failure.ts';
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

export function callsLane({ name, calls, tries, freezes, gaps }: RecordedProcess, words: GateWords): Lane | undefined {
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
    for (const made of call.tries)
      if (made.outcome) marks.push({ ...marksByOutcome[made.outcome], atMs: made.toMs, row });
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
    notes: failureNotes(tries, words),
  };
}

/** Names the reason where it changes, since a note for each failure of an outage would leave room for none. */
function failureNotes(tries: readonly RecordedTry[], words: GateWords): NonNullable<Lane['notes']> {
  let before: string | undefined;
  return tries
    .filter(({ outcome }) => outcome)
    .sort((a, b) => a.toSeq - b.toSeq)
    .flatMap((made) => {
      const failure = isUnclassified(made) ? undefined : failureOf(made, words);
      const text = failure && failureLabel(failure);
      const isNews = text !== before;
      before = text;
      return failure && isNews ? { atMs: made.toMs, text: text!, short: failure.reason } : [];
    });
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
