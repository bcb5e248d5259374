/** What becomes of a message, and the one or two arrows that show it. */
import { bisect } from '../../../collections/bisect.ts';
import { latencyMs, preludeMs, zookeeperId } from '../../../machines/program/design-protocol.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { ArriveRecord, LostRecord, SendRecord, TraceRecord } from '../../../trace/record.ts';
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
  fate: 'prompt' | 'dropped' | 'delayed' | 'cutOff' | 'frozen' | 'dead' | 'inFlight' | 'duplicate';
  hidesTimes?: boolean;
}

/** Times are rounded, so they are compared with this tolerance. */
export const sameInstantMs = 0.1;

const realLatencyMs = 25;

/** @returns how long a healthy message may take. */
export const latencyIn = ({ real }: Pick<DiagramSource, 'real'>): number => (real ? realLatencyMs : latencyMs);

export function journeyOf(source: DiagramSource, faults: FaultDraft, send: SendRecord, sent = pointOf(send)): Journey {
  const { records, endings, endMs, real } = source;
  const { isUnder } = faults;
  const who = participantOf(send.to);
  const ending = endings.get(send.seq)?.[0];
  if (real && who === zookeeperId && !ending && !real.delayed.includes(send.seq))
    return unseenJourney(source, faults, send, sent);
  const dueMs = send.atMs + latencyMs;
  const isOnTime =
    ending !== undefined && (real ? !wasHeldUp(source, faults, send, ending.seq) : ending.atMs < dueMs + sameInstantMs);
  const due = { who, atMs: dueMs, seq: isOnTime ? ending.seq : bisect(records, ({ atMs }) => atMs > dueMs) - 0.001 };
  const handled = ending && handlingOf(source, ending);
  const fateOf = (): Journey['fate'] => {
    if (handled && isOnTime) return 'prompt';
    if (ending?.kind === 'lost' && ending.why === 'loss') return 'dropped';
    if (isUnder('partition', send.seq, sent.who, who)) return 'cutOff';
    if (isUnder('pause', due.seq, who)) return 'frozen';
    if (!handled && (isOnTime || isUnder('kill', due.seq, who))) return 'dead';
    if (real && !ending) return real.delayed.includes(send.seq) ? 'delayed' : 'inFlight';
    return !ending && dueMs >= endMs + preludeMs ? 'inFlight' : 'delayed';
  };
  return { sent, due, handled, fate: fateOf(), hidesTimes: source.plan.show.times === false };
}

/** @returns what becomes of the copies that `fault.duplicate` makes of a message. */
export function duplicatesOf(source: DiagramSource, send: SendRecord, sent: RunPoint): Journey[] {
  const copies = source.endings.get(send.seq)?.slice(1) ?? [];
  return copies.map((ending) => ({
    sent,
    due: pointOf(ending),
    handled: handlingOf(source, ending),
    fate: 'duplicate',
  }));
}

function handlingOf({ records }: DiagramSource, ending: ArriveRecord | LostRecord): RunPoint | undefined {
  if (ending.kind === 'lost') return undefined;
  const next = records[ending.seq + 1];
  return pointOf(next?.kind === 'step' && next.cause === ending.seq ? next : ending);
}

/** Real latency varies, so only a fault makes a message late. */
function wasHeldUp(
  { records, real }: DiagramSource,
  { isUnder }: FaultDraft,
  send: SendRecord,
  endSeq: number,
): boolean {
  const from = participantOf(send.actor);
  const to = participantOf(send.to);
  if (to === zookeeperId || real!.delayed.includes(send.seq)) return true;
  // A server's message is recorded when it reaches the socket, and is then handled at once.
  if (from === zookeeperId) return endSeq > send.seq + 1;
  return (
    isUnder('partition', send.seq, from, to) ||
    records.slice(send.seq, endSeq).some(({ seq }) => isUnder('pause', seq, to))
  );
}

/** Nobody sees a message reach a real server. In a partition, it gets through if its connection lasts until that heals. */
function unseenJourney({ records }: DiagramSource, { isUnder }: FaultDraft, send: SendRecord, sent: RunPoint): Journey {
  const arrivalAt = ({ atMs, seq }: TraceRecord): RunPoint => ({ who: zookeeperId, atMs, seq: seq + 0.5 });
  const isCutOff = ({ seq }: TraceRecord): boolean => isUnder('partition', seq, sent.who, zookeeperId);
  const due = arrivalAt(send);
  if (!isCutOff(send)) return { sent, due, handled: due, fate: 'prompt' };
  const next = records
    .slice(send.seq)
    .find(
      (record) =>
        !isCutOff(record) ||
        (record.kind === 'step' && record.actor === send.actor && record.event.type === 'disconnected'),
    );
  return { sent, due, handled: next?.kind === 'fault' ? arrivalAt(next) : undefined, fate: 'cutOff' };
}

/** Whether a fault was aimed at this very message. Nothing else in the picture would show that fault. */
export function isTargeted({ fate }: Journey): boolean {
  return fate === 'dropped' || fate === 'delayed' || fate === 'duplicate';
}

interface ArrowWords extends Pick<ArrowFields, 'text' | 'look' | 'isReply'> {
  expectsAnswer?: boolean;
  /** Its receiver has stopped waiting for it. */
  isTooLate?: boolean;
}

export function arrowsOf(journey: Journey, { text, look, isReply, expectsAnswer, isTooLate }: ArrowWords): DraftRow[] {
  const { sent, due, handled, fate, hidesTimes } = journey;
  const arrow = (points: DraftRow['points'], remark: string, course?: ArrowFields['course']): DraftRow => {
    const fields = { from: sent.who, to: due.who, look, isReply, text: remark ? `${text} (${remark})` : text };
    const draft = arrowAt(points, course ? { ...fields, course } : fields);
    if (isTargeted(journey)) draft.isHidden = false;
    return draft;
  };
  if (fate === 'prompt') return [arrow([sent, handled!], isTooLate ? 'too late' : '')];
  if (fate === 'duplicate') {
    const arrival = { ...(handled ?? due), line: sent.line, scope: sent.scope };
    return [arrow([arrival], !handled ? 'duplicate, never read' : isReply ? 'duplicate, ignored' : 'duplicate')];
  }
  if (handled) {
    const late = hidesTimes ? 'late' : `${durationText(handled.atMs - due.atMs)} late`;
    const arrival = { ...handled, line: sent.line, scope: sent.scope };
    const [first, second] =
      fate === 'frozen' ? [expectsAnswer ? 'no answer yet' : 'not read yet', `read ${late}`] : ['delayed', late];
    return [arrow([sent], first, 'departs'), arrow([arrival], second, 'arrives')];
  }
  if (fate === 'frozen' || fate === 'dead') return [arrow([sent, due], expectsAnswer ? 'no answer' : 'never read')];
  if (fate === 'dropped' || fate === 'cutOff') return [arrow([sent], fate === 'dropped' ? 'lost' : 'cut off', 'lost')];
  return [arrow([sent], fate === 'delayed' ? 'delayed' : 'on its way', 'departs')];
}
