import { fieldOf, textOf } from '../../trace/fields.ts';
import type { RecordOf, Trace } from '../../trace/record.ts';
import { isObserved } from './observed.ts';
import { sessionMessagesOf, sessionRecordsOf, sessionsOf } from './sessions.ts';
import { oncePerTrace } from './steps.ts';

export type SessionUpdate = Pick<RecordOf<'session'>, 'seq' | 'atMs' | 'session' | 'change' | 'expiresMs'>;

/** @returns what happened to a participant's sessions. In an observed real run, the times are good for drawing, but not for judging. */
export function sessionHistoryOf(trace: Trace, who: string): SessionUpdate[] {
  const recorded = sessionRecordsOf(trace, who);
  if (!isObserved(trace)) return recorded;
  const ended = new Set<string>();
  // A frozen client may read a reply after its session has ended.
  return [...recorded, ...provenByReplies(trace, who)]
    .sort((a, b) => a.seq - b.seq)
    .filter(({ session, expiresMs }) => {
      if (ended.has(session)) return false;
      if (expiresMs === undefined) ended.add(session);
      return true;
    });
}

const messagesOf = oncePerTrace(sessionMessagesOf);

/** The observer sees only the end of a session. Each reply shows that the server has just renewed it. */
function provenByReplies(trace: Trace, who: string): SessionUpdate[] {
  const timeoutMs = sessionsOf(trace).leaseMs.get(who) ?? 0;
  let session: string | undefined;
  return messagesOf(trace).flatMap(({ participant, message, request, seq, atMs }): SessionUpdate[] => {
    if (participant !== who) return [];
    const type = textOf(message, 'type');
    const before = session;
    // A timeout of 0 says that the session has expired.
    if (type === 'connected') session = fieldOf(message, 'timeoutMs') ? textOf(message, 'sessionId') : undefined;
    if (session === undefined || (type !== 'connected' && type !== 'reply')) return [];
    if (textOf(request, 'op') === 'closeSession') return [{ seq, atMs, session, change: 'closed' }];
    return [{ seq, atMs, session, change: session === before ? 'touched' : 'opened', expiresMs: atMs + timeoutMs }];
  });
}
