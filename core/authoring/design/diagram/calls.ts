/** Calls between participants: their arrows, the work between request and reply, and timeouts. */
import { groupBy } from '../../../collections/group-by.ts';
import type { Instant } from '../../../pictures/stage/track.ts';
import { type DesignMessage, narrator, resetMessage } from '../../../machines/program/design-protocol.ts';
import { type DiagramDraft, type DraftBar, type DraftRow, noteAt } from './draft.ts';
import { durationText } from './duration.ts';
import type { FaultDraft } from './faults.ts';
import { arrowsOf, duplicatesOf, isTargeted, type Journey, journeyOf, sameInstantMs } from './journey.ts';
import type { RetryDraft } from './retries.ts';
import { type DiagramSource, earliest, pointOf, searchBy } from './source.ts';

export interface DesignCall {
  request: Journey & { message: DesignMessage & { type: 'invoke' } };
  reply?: Journey & { message: Exclude<DesignMessage, { type: 'invoke' }> };
  /** The further arrivals of its reply. */
  duplicateReplies?: Journey[];
  /** When its caller stopped waiting. */
  abandoned: Instant | undefined;
  /** Its reply; without one, when its receiver crashed or its caller gave up. */
  end: Instant | undefined;
}

export function callsOf(source: DiagramSource, faults: FaultDraft, retries: RetryDraft): DesignCall[] {
  const posts = new Map(source.effects('post').map((post) => [`${Math.floor(post.seq)} ${post.message.call}`, post]));
  const timeouts = searchBy(source.marks('timedOut'), ({ who, id }) => `${who} ${id}`);
  const calls: DesignCall[] = [];
  const byId = new Map<string, DesignCall[]>();
  for (const send of source.records) {
    const post = send.kind === 'send' && posts.get(`${send.cause!} ${String(send.message['call'])}`);
    if (!post) continue;
    const { message, who, atMs, seq, line } = post;
    const call = byId.get(message.call)?.find((each) => isServing(faults, each, seq));
    if (message.type === 'invoke') {
      const request = { message, ...journeyOf(source, faults, send, { who, atMs, seq, line, scope: message.scope }) };
      const timedOut = (message.scope.timeouts ?? []).map((id) => timeouts.after(`${who} ${id}`, seq));
      const abandoned = earliest([...timedOut, retries.timeoutOf(request.sent)]);
      const duplicates = duplicatesOf(source, send, request.sent).map((journey) => ({ message, ...journey }));
      const served = [request, ...duplicates].map((each) => ({
        request: each,
        abandoned: each === request ? abandoned : undefined,
        end: earliest([each === request ? abandoned : undefined, crashDuring(faults, each)]),
      }));
      calls.push(...served);
      byId.set(message.call, served);
    } else if (call) {
      // A reply belongs to its caller's task. A store's commands have no line of their own.
      const { scope, line: callersLine } = call.request.sent;
      call.reply = {
        message,
        ...journeyOf(source, faults, send, { who, atMs, seq, line: line || callersLine, scope }),
      };
      call.duplicateReplies = duplicatesOf(source, send, call.reply.sent);
      call.end = post;
    }
  }
  return calls.filter(({ request }) => request.sent.who !== narrator);
}

const crashDuring = (faults: FaultDraft, { due, handled }: Journey): Instant | undefined =>
  handled && faults.crashAfter(due.who, handled.seq);

/** A duplicate has the id of its original, so a reply goes to the first of them that is still being served. */
function isServing(faults: FaultDraft, { request, reply }: DesignCall, seq: number): boolean {
  return !reply && request.handled !== undefined && seq < (crashDuring(faults, request)?.seq ?? Infinity);
}

export function readCalls(source: DiagramSource, calls: readonly DesignCall[]): DiagramDraft {
  const labels = new Map(source.marks('replyLabel').map(({ call, text }) => [call, text]));
  const arrows = calls.flatMap((call) => {
    const { request } = call;
    const { label, isEvent } = request.message;
    const own = arrowsOf(request, { text: label, look: 'request', isReply: false, expectsAnswer: !isEvent });
    const rows = [...own, ...replyArrows(call, labels.get(request.message.call))];
    // Half of a quiet call would make no sense.
    const isHidden = rows.every((row) => row.isHidden);
    return rows.map((row) => ({ ...row, isHidden, call: request.message.call }));
  });
  return {
    rows: [...arrows, ...timeoutNotes(source, calls), ...resetNotes(source, calls)],
    bars: calls.flatMap(workOf),
  };
}

function replyArrows(
  { request, reply, duplicateReplies = [], abandoned }: DesignCall,
  ownLabel: string | undefined,
): DraftRow[] {
  if (!reply) return [];
  const { message, handled, fate } = reply;
  const label = ownLabel ?? message.label;
  const isNews = [reply, ...duplicateReplies].some(isTargeted) || (fate === 'cutOff' && !request.message.isEvent);
  if (!label && !isNews) return [];
  const isTooLate = abandoned !== undefined && handled !== undefined && abandoned.seq < handled.seq;
  const look = message.type === 'refused' || message.isRefusal ? 'error' : 'neutral';
  const words = { text: label || 'done', look, isReply: true, isTooLate } as const;
  return [reply, ...duplicateReplies].flatMap((journey) => arrowsOf(journey, words));
}

/** After `fault.fail`, a call throws in its caller, unless that has stopped waiting or has crashed. */
function resetNotes({ steps }: DiagramSource, calls: readonly DesignCall[]): DraftRow[] {
  const resets = steps('code').filter(({ event, effects }) => event['isReset'] && effects.length > 0);
  return resets.flatMap((step) => {
    const { request, abandoned } = calls.find((each) => each.request.message.call === step.event['call'])!;
    if (request.message.isEvent || (abandoned && abandoned.seq < step.seq)) return [];
    const point = { ...request.sent, ...pointOf(step) };
    return { ...noteAt(point, 'risk', `The call throws: ${resetMessage}`), isHidden: false };
  });
}

function workOf({ request: { sent, handled }, end }: DesignCall): DraftBar[] {
  if (!handled || sent.scope?.isQuiet || (end && end.atMs - handled.atMs < sameInstantMs)) return [];
  return [{ column: handled.who, look: 'works', from: handled, to: end, snaps: ['back', 'back'] }];
}

/** A timeout says who is silent if its caller has called somebody else meanwhile, or at the same time. */
function timeoutNotes({ marks, nameOf, plan }: DiagramSource, calls: readonly DesignCall[]): DraftRow[] {
  const unanswered = groupBy(
    calls.filter(({ reply, abandoned }) => abandoned && abandoned.seq < (reply?.handled?.seq ?? Infinity)),
    ({ abandoned }) => abandoned!.seq,
  );
  const sends = searchBy(
    calls.map(({ request }) => request.sent),
    ({ who }) => who,
  );
  return marks('timedOut').map((mark) => {
    const requests = (unanswered.get(mark.seq) ?? []).map(({ request }) => request);
    const isOneOfMany = requests.some(
      ({ sent }) => sends.before(mark.who, mark.seq) !== sent || sends.after(mark.who, Math.floor(sent.seq)) !== sent,
    );
    const silent = [...new Set(requests.map(({ due }) => nameOf(due.who)))].join(' or ');
    const length = plan.show.times === false ? '' : ` after ${durationText(mark.afterMs)}`;
    const text = `Times out${length}${isOneOfMany ? `: no answer from ${silent}` : ''}`;
    return { ...noteAt(mark, 'wait', text), isTimeout: true };
  });
}
