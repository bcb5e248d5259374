/** Calls between participants: their arrows, the work between request and reply, and timeouts. */
import { groupBy } from '../../../collections/group-by.ts';
import type { Instant } from '../../../pictures/frame/stage/track.ts';
import { type DesignMessage, narrator } from '../../../machines/program/design-protocol.ts';
import { type DiagramDraft, type DraftBar, type DraftRow, noteAt } from './draft.ts';
import { durationText } from './duration.ts';
import type { FaultDraft } from './faults.ts';
import { arrowsOf, isTargeted, type Journey, journeyOf, sameInstantMs } from './journey.ts';
import type { RetryDraft } from './retries.ts';
import { type DiagramSource, earliest, searchBy } from './source.ts';

export interface DesignCall {
  request: Journey & { message: DesignMessage & { type: 'invoke' } };
  reply?: Journey & { message: Exclude<DesignMessage, { type: 'invoke' }> };
  /** When its caller stopped waiting. */
  abandoned: Instant | undefined;
  /** Its reply; without one, when its receiver crashed or its caller gave up. */
  end: Instant | undefined;
}

export function callsOf(source: DiagramSource, faults: FaultDraft, retries: RetryDraft): DesignCall[] {
  const posts = new Map(source.effects('post').map((post) => [`${Math.floor(post.seq)} ${post.message.call}`, post]));
  const timeouts = searchBy(source.marks('timedOut'), ({ who, id }) => `${who} ${id}`);
  const calls: DesignCall[] = [];
  const byId = new Map<string, DesignCall>();
  for (const send of source.records) {
    const post = send.kind === 'send' && posts.get(`${send.cause!} ${String(send.message['call'])}`);
    if (!post) continue;
    const { message, who, atMs, seq, line } = post;
    const call = byId.get(message.call);
    if (message.type === 'invoke') {
      const request = { message, ...journeyOf(source, faults, send, { who, atMs, seq, line, scope: message.scope }) };
      const timedOut = (message.scope.timeouts ?? []).map((id) => timeouts.after(`${who} ${id}`, seq));
      const abandoned = earliest([...timedOut, retries.timeoutOf(request.sent)]);
      const crash = request.handled && faults.crashAfter(request.due.who, request.handled.seq);
      calls.push({ request, abandoned, end: earliest([abandoned, crash]) });
      byId.set(message.call, calls.at(-1)!);
    } else if (call) {
      // A reply belongs to its caller's task. A store's commands have no line of their own.
      const { scope, line: callersLine } = call.request.sent;
      call.reply = {
        message,
        ...journeyOf(source, faults, send, { who, atMs, seq, line: line || callersLine, scope }),
      };
      call.end = post;
    }
  }
  return calls.filter(({ request }) => request.sent.who !== narrator);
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
  return { rows: [...arrows, ...timeoutNotes(source, calls)], bars: calls.flatMap(workOf) };
}

function replyArrows({ request, reply, abandoned }: DesignCall, ownLabel: string | undefined): DraftRow[] {
  if (!reply) return [];
  const { message, handled, fate } = reply;
  const label = ownLabel ?? message.label;
  if (!label && !isTargeted(reply) && (fate !== 'cutOff' || request.message.isEvent)) return [];
  const isTooLate = abandoned !== undefined && handled !== undefined && abandoned.seq < handled.seq;
  const look = message.type === 'refused' || message.isRefusal ? 'error' : 'neutral';
  return arrowsOf(reply, { text: label || 'done', look, isReply: true, isTooLate });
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
