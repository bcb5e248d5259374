import type { AnyActorRef, AnyEventObject, AnyMachineSnapshot } from 'xstate';
import type { LockInput } from '../../machines/lock/lock.ts';
import type { Submit } from '../../machines/session/events.ts';
import type { Acl } from '../../zk/messages.ts';
import { inThisContext } from '../client/caller-context.ts';
import { holdingName, type GateAddress } from '../client/holding-name.ts';
import { warnOfUnknownLock } from '../client/lock.ts';
import { withContenderName } from '../client/named-session.ts';
import { RecipeLink } from '../client/recipe-link.ts';
import { lockRules } from '../client/recipe-rules.ts';
import { withAcl } from '../client/requests.ts';
import { isConnected, partsOf, type SessionActor } from './session-on.ts';

/**
 * One lock's connection to a session, for `lockOn` and `withLock` alike. It outlives the lock's actor, so that a copy can
 * finish a release that is being retried.
 */
export interface LockWiring {
  /** @returns a function that stops passing the session's events to this actor. */
  attach(lock: AnyActorRef): () => void;
  /** Makes a held lock doubtful at once if the session's lease has ended. */
  checkLease(): void;
}

/** @param onStuck is called with the lock's state when one of its requests keeps failing. */
export function lockWiring(
  session: SessionActor,
  { path, permits, acl }: GateAddress & { acl?: Acl[] | undefined },
  onStuck: (state: string) => void = () => {},
): LockWiring {
  let attached: AnyActorRef | undefined;
  // Others may share the session, and the lock's events start its owner's work.
  const deliver = inThisContext((event: AnyEventObject) => attached?.send(event));
  const sessionId = () => session.getSnapshot().context.sessionId;
  const isStopped = () => session.getSnapshot().status !== 'active';
  const clientName = () => partsOf(session)?.name;
  const hiddenAcl = () => acl && (partsOf(session)?.secrets.hideIds(acl) ?? acl);
  const link = new RecipeLink({
    rules: lockRules,
    name: holdingName({ path, permits }),
    lease: () => partsOf(session)?.lease,
    isConnected: () => isConnected(session),
    sessionId,
    deliver,
    onStuck,
  });

  function attach(lock: AnyActorRef): () => void {
    attached = lock;
    const context = () => (lock.getSnapshot() as AnyMachineSnapshot).context as LockInput & { sessionId: string };
    // A lock waits for a session's id. It also gets that of an ended session, so that acquiring fails instead.
    const introduce = () => deliver({ type: 'connected', sessionId: sessionId() });
    const end = (type: 'expired' | 'closed') => {
      deliver({ type });
      if (context().sessionId === '') introduce();
    };
    lock.on('submit', (submit: Submit) => {
      if (isStopped()) lock.send({ type: 'replied', id: submit.id, error: 'SessionExpired', body: null });
      else session.send({ ...submit, request: withAcl(withContenderName(submit.request, clientName()), hiddenAcl()) });
    });
    /** Once another library's contender may hold the lock too, no reconnection makes it certain again. */
    let isIntruded = false;
    const subscriptions = [
      lock.subscribe(({ value }: { value: string | object }) =>
        link.entered(typeof value === 'string' ? value : Object.keys(value)[0]!),
      ),
      lock.on('held', () => {
        isIntruded = false;
        lock.send({ type: 'attend' });
      }),
      lock.on('puzzled', ({ name }: { name: string }) => warnOfUnknownLock(name, path)),
      lock.on('intruded', () => {
        isIntruded = true;
        lock.send({ type: 'suspended' });
      }),
      session.on('connected', (event) => {
        if (!isIntruded) deliver(event);
      }),
      ...(['suspended', 'notified'] as const).map((type) => session.on(type, deliver)),
      session.on('replied', (reply) => {
        if (reply.id.startsWith(`${context().as}/`)) link.replied(reply);
      }),
      session.on('expired', () => end('expired')),
      session.on('closed', () => end('closed')),
      session.on('authFailed', () => end('closed')),
    ];
    if (isStopped() || !session.getSnapshot().matches('connecting')) introduce();
    return () => {
      attached = undefined;
      for (const subscription of subscriptions) subscription.unsubscribe();
    };
  }

  return { attach, checkLease: () => link.checkLease() };
}
