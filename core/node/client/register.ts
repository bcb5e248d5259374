import { errors, type ErrorName } from '../../zk/errors.ts';
import type { Acl } from '../../zk/messages.ts';
import { base64, type Data } from './arguments.ts';
import type { RecipeStep } from './driver.ts';
import { endReporter, isClosed } from './report-end.ts';
import type { RecipeSession } from './session.ts';
import type { ZooKeeperError } from './zookeeper-error.ts';

/** The options of {@link ZooKeeper.register}. */
export interface RegisterOptions {
  /** The same as in {@link LockOptions}. */
  acl?: Acl[] | undefined;
  /** Gets the error if the registration can't be kept, such as `SessionExpired`. Without it, that error is uncaught. */
  ended?: ((error: ZooKeeperError) => void) | undefined;
}

/** What {@link ZooKeeper.register} resolves to. */
export interface Registration extends AsyncDisposable {
  /**
   * Deletes the znode, and stops recreating it. It resolves as a lock's `release()` does, and `await using` calls it
   * for you.
   */
  withdraw(): Promise<void>;
}

/** Runs the registrar on the session until it withdraws. Resolves when it has registered for the first time. */
export function register(
  session: RecipeSession,
  path: string,
  data: Data,
  { ended }: RegisterOptions,
): Promise<Registration> {
  return new Promise((resolve, reject) => {
    const input = { path, strategy: 'ownEntry', data: base64(data), restores: true };
    let registered = false;
    /** Whether a create has ended with an unknown outcome. */
    let mayHaveCreated = false;
    let withdrawn: Promise<void> | undefined;
    let confirm = () => {};
    let hasEnded = false;
    const reportEnd = endReporter(session, ended, () => withdrawn !== undefined);
    const { deliver, unsubscribe } = session.runRecipe(
      session,
      { kind: 'registration', input },
      { onStep, onLeftBehind: () => confirm() },
    );
    const stopListening = session.subscribe(({ type }) => {
      const isOver = type === 'authFailed' || type === 'closed' || (type === 'expired' && !session.opensAnother);
      if (isOver && registered) end('SessionExpired');
    });

    function onStep(step: RecipeStep): void {
      if (step.to === 'withdrawn') {
        stop();
        return confirm();
      }
      if (registered && step.to === 'refused') return end(step.event['error'] as ErrorName);
      registered ||= step.to === 'registered';
      if (registered) return resolve({ withdraw, [Symbol.asyncDispose]: withdraw });
      mayHaveCreated ||= isUncertainCreate(step);
      const error = refused(step);
      if (error === undefined) return;
      stop();
      reject(session.errorOf(error, `register ${path}`, error === 'SessionExpired' || !mayHaveCreated));
    }

    function end(error: ErrorName): void {
      if (hasEnded || withdrawn) return;
      stop();
      if (!isClosed(session)) reportEnd(session.errorOf(error, `register ${path}`));
    }

    function stop(): void {
      hasEnded = true;
      stopListening();
      unsubscribe();
    }

    function withdraw(): Promise<void> {
      withdrawn ??= new Promise((resolve) => {
        if (hasEnded) return void setImmediate(resolve);
        confirm = resolve;
        deliver('registrar', { type: 'withdraw' });
      });
      return withdrawn;
    }
  });
}

function isUncertainCreate({ event }: RecipeStep): boolean {
  return event['id'] === 'register' && event['error'] !== null && !errors[event['error'] as ErrorName].definite;
}

/** Why there will be no entry, if this step decides that. */
function refused({ event, to }: RecipeStep): ErrorName | undefined {
  if (to === 'refused') return event['error'] as ErrorName;
  const isOver = event.type === 'expired' || event.type === 'closed' || event['error'] === 'SessionExpired';
  return isOver ? 'SessionExpired' : undefined;
}
