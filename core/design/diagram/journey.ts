/** What becomes of a message, and the one or two arrows that show it. */
import { bisect } from '../../collections/bisect.ts';
import { latencyMs, preludeMs } from '../../machines/program/design-protocol.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { SendRecord } from '../../trace/record.ts';
import { arrowAt, type ArrowFields, type DraftRow } from './draft.ts';
import { durationText } from './duration.ts';
import type { FaultDraft } from './faults.ts';
import { type DiagramSource, pointOf, type RunPoint } from './source.ts';

export interface Journey {
  sent: RunPoint;
  /** Where it would arrive on a healthy network. */
  due: RunPoint;
  /** The step that handles it, if any does. */
  handled: RunPoint | undefined;
  /** `frozen` and `dead` describe the receiver. `inFlight` means that the run ends first. */
  fate: 'prompt' | 'dropped' | 'delayed' | 'cutOff' | 'frozen' | 'dead' | 'inFlight';
}

/** Times are rounded, so they are compared with this tolerance. */
export const sameInstantMs = 0.1;

export function journeyOf(
  { records, endings, endMs }: DiagramSource,
  { isUnder }: FaultDraft,
  send: SendRecord,
  sent = pointOf(send),
): Journey {
  const who = participantOf(send.to);
  const ending = endings.get(send.seq);
  const dueMs = send.atMs + latencyMs;
  const isOnTime = ending !== undefined && ending.atMs < dueMs + sameInstantMs;
  const due = { who, atMs: dueMs, seq: isOnTime ? ending.seq : bisect(records, ({ atMs }) => atMs > dueMs) - 0.001 };
  const next = ending && records[ending.seq + 1];
  const handled =
    ending?.kind === 'arrive' ? pointOf(next?.kind === 'step' && next.cause === ending.seq ? next : ending) : undefined;
  const fateOf = (): Journey['fate'] => {
    if (handled && isOnTime) return 'prompt';
    if (ending?.kind === 'lost' && ending.why === 'loss') return 'dropped';
    if (isUnder('partition', send.seq, sent.who, who)) return 'cutOff';
    if (isUnder('pause', due.seq, who)) return 'frozen';
    if (!handled && (isOnTime || isUnder('kill', due.seq, who))) return 'dead';
    return !ending && dueMs >= endMs + preludeMs ? 'inFlight' : 'delayed';
  };
  return { sent, due, handled, fate: fateOf() };
}

/** Whether a fault was aimed at this very message. Nothing else in the picture would show that fault. */
export function isTargeted({ fate }: Journey): boolean {
  return fate === 'dropped' || fate === 'delayed';
}

interface ArrowWords extends Pick<ArrowFields, 'text' | 'look' | 'isReply'> {
  expectsAnswer?: boolean;
  /** Its receiver has stopped waiting for it. */
  isTooLate?: boolean;
}

export function arrowsOf(journey: Journey, { text, look, isReply, expectsAnswer, isTooLate }: ArrowWords): DraftRow[] {
  const { sent, due, handled, fate } = journey;
  const arrow = (points: DraftRow['points'], remark: string, course?: ArrowFields['course']): DraftRow => {
    const fields = { from: sent.who, to: due.who, look, isReply, text: remark ? `${text} (${remark})` : text };
    const draft = arrowAt(points, course ? { ...fields, course } : fields);
    if (isTargeted(journey)) draft.isHidden = false;
    return draft;
  };
  if (fate === 'prompt') return [arrow([sent, handled!], isTooLate ? 'too late' : '')];
  if (handled) {
    const late = `${durationText(handled.atMs - due.atMs)} late`;
    const arrival = { ...handled, line: sent.line, scope: sent.scope };
    const [first, second] =
      fate === 'frozen' ? [expectsAnswer ? 'no answer yet' : 'not read yet', `read ${late}`] : ['delayed', late];
    return [arrow([sent], first, 'departs'), arrow([arrival], second, 'arrives')];
  }
  if (fate === 'frozen' || fate === 'dead') return [arrow([sent, due], expectsAnswer ? 'no answer' : 'never read')];
  if (fate === 'dropped' || fate === 'cutOff') return [arrow([sent], fate === 'dropped' ? 'lost' : 'cut off', 'lost')];
  return [arrow([sent], fate === 'delayed' ? 'delayed' : 'on its way', 'departs')];
}
