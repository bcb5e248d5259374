import type { Stage, StageMessage, StageStep } from '../stage/stage.ts';

/** A message sequence chart: a column for each box that sends or receives, and a row for each step. */
export interface Sequence {
  columns: { id: string; name: string }[];
  rows: { step: StageStep; arrows: SequenceArrow[] }[];
}

export interface SequenceArrow {
  message: StageMessage;
  /** Indexes into the columns. */
  from: number;
  to: number;
}

export function sequenceOf({ boxes, steps }: Stage): Sequence {
  const messages = steps.flatMap((step) => step.messages);
  const ends = new Set(messages.flatMap(({ from, to }) => [from, to]));
  const columns = boxes.filter(({ id }) => ends.has(id)).map(({ id, name }) => ({ id, name }));
  const columnOf = (box: string): number => columns.findIndex(({ id }) => id === box);
  // A message that waits on its wire is in several steps. It gets one arrow, in the last of them.
  const keyOf = ({ sent, from, to }: StageMessage): string => `${sent.seq} ${from} ${to}`;
  const lastSeen = new Map(messages.map((message) => [keyOf(message), message]));
  const rows = steps.map((step) => ({
    step,
    arrows: step.messages
      .filter((message) => lastSeen.get(keyOf(message)) === message)
      .map((message) => ({ message, from: columnOf(message.from), to: columnOf(message.to) })),
  }));
  return { columns, rows };
}
