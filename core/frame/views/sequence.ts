import type { Stage, StageMessage, StageStep } from '../stage/stage.ts';

/** A message sequence chart: a column for each box that sends or receives, and a row for each step. */
export interface Sequence<Row = StageRow> {
  columns: { id: string; name: string }[];
  rows: Row[];
}

interface StageRow {
  step: StageStep;
  arrows: SequenceArrow[];
}

export interface SequenceArrow {
  message: StageMessage;
  /** Indexes into the columns. */
  from: number;
  to: number;
}

/** As much of a row as is drawn. A run of real clients has no more. */
export interface DrawnRow {
  step: Omit<StageStep, 'seq' | 'messages'>;
  arrows: { message: Pick<StageMessage, 'label' | 'tone' | 'isLost'> & { ended?: object }; from: number; to: number }[];
}

export function sequenceOf({ boxes, wires, steps }: Stage): Sequence {
  const messages = steps.flatMap((step) => step.messages);
  const ends = new Set(messages.flatMap(({ from, to }) => [from, to]));
  // Calls go from left to right.
  const isAt = (end: 0 | 1, id: string): number => Number(wires.some(({ between }) => between[end] === id));
  const depthOf = (id: string): number => isAt(1, id) - isAt(0, id);
  const columns = boxes.filter(({ id }) => ends.has(id)).map(({ id, name }) => ({ id, name }));
  columns.sort((a, b) => depthOf(a.id) - depthOf(b.id));
  const columnOf = (box: string): number => columns.findIndex(({ id }) => id === box);
  const arrowOf = (message: StageMessage) => ({ message, from: columnOf(message.from), to: columnOf(message.to) });
  // A message that waits on its wire is in several steps. It gets one arrow, in the last of them.
  const keyOf = ({ sent, from, to }: StageMessage): string => `${sent.seq} ${from} ${to}`;
  const lastSeen = new Map(messages.map((message) => [keyOf(message), message]));
  const rows = steps.map((step) => ({
    step,
    arrows: step.messages.filter((message) => lastSeen.get(keyOf(message)) === message).map(arrowOf),
  }));
  for (const { request, from, to } of lastSeen.values()) {
    if (!request) continue;
    const { arrows } = rows.find(({ step }) => step.seq >= request.sent.seq)!;
    const place = arrows.findLastIndex(({ message }) => message.sent.seq < request.sent.seq) + 1;
    arrows.splice(place, 0, arrowOf({ ...request, from: to, to: from, tone: 'calls', ended: request.sent }));
  }
  return { columns, rows };
}

export function arrowLabel({ label, isLost }: Pick<StageMessage, 'label' | 'isLost'>): string {
  return isLost ? `${label} (lost)` : label;
}

/** Whether a diagram spells out the row's sentence. Arrows alone don't show a fault, its harm or a change of state. */
export function hasNote({ step, arrows }: DrawnRow): boolean {
  return (
    arrows.length === 0 ||
    step.notes !== undefined ||
    step.isHarm === true ||
    step.isFault === true ||
    step.isChange === true
  );
}

/** As much of a sequence as a static diagram has room for. */
export interface SequenceExcerpt<Row = StageRow> extends Sequence<Row> {
  /** The step of its first row. */
  first: number;
  /** Says what is left out. */
  omitted: string;
}

const maxRows = 40;

/** @param step one that must be in it. */
export function excerptOf(stage: Stage, step: number): SequenceExcerpt {
  const { columns, rows } = sequenceOf(stage);
  const first = Math.max(0, Math.min(step - maxRows * 0.75, rows.length - maxRows));
  const range = rows.length > maxRows ? `Steps ${first + 1} to ${first + maxRows} of ${rows.length}. ` : '';
  const elsewhere = rows
    .toSpliced(first, maxRows)
    .flatMap(({ step }) => [step.notes ?? [], step.expected ?? []].flat());
  const omitted = [...elsewhere, `${range}Routine and repeated messages are left out.`].join(' ');
  return { columns, rows: rows.slice(first, first + maxRows), first, omitted };
}
