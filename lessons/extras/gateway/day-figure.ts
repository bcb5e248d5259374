import { emptyLane, type Timeline, type Span } from '../../../core/pictures/timeline/timeline.ts';
import type { KnobTurn } from '../../../core/simulator/scenario/decision.ts';
import { incidents, changeText, patienceMs, type GameSetting, endMs } from './rules.ts';
import type { Tally } from './tally.ts';

const columnMs = 10_000;
const stepMs = 5_000;
/** The orders in the day's fullest column, whatever the player does. It keeps the scale still while the day grows. */
const highest = 195;

/** @returns the figure of the day so far: the orders and their outcomes, the longest wait, the model and the moves. */
export function dayFigure({ orders }: Tally, moves: readonly KnobTurn[], nowMs = endMs): Timeline {
  const columns = Array.from({ length: endMs / columnMs }, () => ({ came: 0, served: 0, waiting: 0, lost: 0 }));
  const waits = Array.from({ length: endMs / stepMs }, () => 0);
  for (const { cameMs, endedMs, fate } of orders) {
    const column = columns[Math.floor(cameMs / columnMs)]!;
    column.came++;
    if (cameMs > nowMs) continue;
    if (endedMs > nowMs) column.waiting++;
    else if (fate !== 'turned away') column[fate]++;
    for (let at = Math.ceil(cameMs / stepMs); at * stepMs < Math.min(endedMs, nowMs); at++)
      waits[at] = Math.max(waits[at]!, (at * stepMs - cameMs) / 1000);
  }
  const spans = columns.flatMap(({ came, served, waiting, lost }, at): Span[] => {
    const stretch = { fromMs: at * columnMs, toMs: (at + 0.9) * columnMs };
    const part = (tone: Span['tone'], below: number, rows: number): Span[] =>
      rows === 0 ? [] : [{ ...stretch, look: 'bar', tone, says: '', row: highest - below - rows, rows }];
    const isOver = nowMs >= (at + 1) * columnMs;
    const turnedAway = isOver ? came - served - waiting - lost : 0;
    return [
      ...part('holds', 0, served),
      ...part('waits', served, waiting),
      ...part('harm', served + waiting, lost),
      ...part('done', served + waiting + lost, turnedAway),
    ];
  });
  const stairs = waits.map((wait, at) => ({ atMs: at * stepMs, count: Math.floor(10 * wait) / 10 }));
  const limit = { count: patienceMs / 1000, label: 'people leave after 10 s' };
  return {
    endMs,
    bands: [],
    arrows: [],
    lanes: [
      { ...emptyLane, id: 'orders', name: 'Orders', rows: highest, spans },
      { ...emptyLane, id: 'wait', name: 'Longest wait', stairs, limit, counts: 's' },
      { ...emptyLane, id: 'model', name: 'Model', spans: modelSpans },
      { ...emptyLane, id: 'you', name: 'Settings', spans: moveSpans(moves) },
    ],
    told: [
      ...incidents.map(({ from, title, what }) => ({ atMs: 1000 * from, text: `${title} ${what}` })),
      ...moves.map((move) => ({ atMs: move.atMs, text: `Settings: ${textOf(move)}.` })),
    ].sort((a, b) => a.atMs - b.atMs),
  };
}

const ground = { look: 'ground', tone: 'holds' } as const;
/** The model's normal state, with the incidents drawn over it. */
const modelSpans: Span[] = [
  { ...ground, fromMs: 0, toMs: endMs, label: '10/s', says: '10 a second' },
  ...incidents.flatMap(({ from, to, model }): Span[] =>
    model ? [{ ...ground, fromMs: 1000 * from, toMs: 1000 * to, ...model }] : [],
  ),
];

/** One span from each move to the next. Moves at the same instant share a span. */
function moveSpans(moves: readonly KnobTurn[]): Span[] {
  const instants = [...new Set(moves.map(({ atMs }) => atMs))];
  return instants.map((fromMs, at) => {
    const texts = moves.filter(({ atMs }) => atMs === fromMs).map(textOf);
    const short = texts.length > 1 ? `${texts[0]!}, …` : undefined;
    const stretch = { fromMs, toMs: instants[at + 1] ?? endMs, label: texts.join(', '), short };
    return { ...stretch, look: 'ground', tone: 'calls', says: '' };
  });
}

function textOf({ knob, value }: KnobTurn): string {
  return changeText(knob as GameSetting, value);
}
