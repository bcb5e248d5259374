import type { Stage, StageMessage, StageStep } from '../../core/pictures/stage/stage.ts';

/** The debugger's list of messages: a column for each box that sends or receives, and a row for each step. */
export interface StepArrows {
  columns: { id: string; name: string }[];
  rows: StepRow[];
}

interface StepRow {
  step: StageStep;
  arrows: StepArrow[];
}

export interface StepArrow {
  message: StageMessage;
  /** Indexes into the columns. */
  from: number;
  to: number;
  /** It travels towards the one that calls. */
  isReply: boolean;
}

export function stepArrowsOf({ boxes, wires, steps }: Stage): StepArrows {
  const messages = steps.flatMap((step) => step.messages);
  const ends = new Set(messages.flatMap(({ from, to }) => [from, to]));
  // Calls go from left to right.
  const isAt = (end: 0 | 1, id: string): number => Number(wires.some(({ between }) => between[end] === id));
  const depthOf = (id: string): number => isAt(1, id) - isAt(0, id);
  const columns = boxes.filter(({ id }) => ends.has(id)).map(({ id, name }) => ({ id, name }));
  columns.sort((a, b) => depthOf(a.id) - depthOf(b.id));
  const columnOf = (box: string): number => columns.findIndex(({ id }) => id === box);
  const arrowOf = (message: StageMessage): StepArrow => ({
    message,
    from: columnOf(message.from),
    to: columnOf(message.to),
    isReply: wires.some(({ between }) => between[0] === message.to && between[1] === message.from),
  });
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

/** Whether a row spells out its sentence. Arrows alone don't show a fault, its harm or a change of state. */
export function hasNote({ step, arrows }: StepRow): boolean {
  return (
    arrows.length === 0 ||
    step.notes !== undefined ||
    step.isHarm === true ||
    step.isFault === true ||
    step.isChange === true
  );
}
