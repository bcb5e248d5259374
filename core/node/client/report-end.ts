import { callerContext } from './caller-context.ts';
import type { RecipeConnection } from './driver.ts';
import { ZooKeeperError } from './zookeeper-error.ts';

/** Gets the error that has ended a lasting recipe. */
export type Ended = (error: ZooKeeperError) => void;

/**
 * How `follow` and `register` tell of their end, when their promise has long resolved. Call it in the caller's context.
 *
 * Without `ended`, the error is uncaught, like an `error` event without a listener. It is thrown a turn later, so that a
 * listener of the session can still deal with the cause by closing the client or stopping the recipe.
 *
 * @param isStopped whether the program itself has stopped the recipe.
 */
export function endReporter(
  session: Pick<RecipeConnection, 'now'>,
  ended: Ended | undefined,
  isStopped: () => boolean,
): Ended {
  const asCaller = callerContext();

  function raise({ name, message, definite }: ZooKeeperError): void {
    if (isStopped() || isClosed(session)) return;
    const advice = 'To handle this error, pass a function as `ended`';
    throw new ZooKeeperError(name, `${message}. ${advice}`, { definite });
  }

  return (error) => asCaller(() => (ended ? queueMicrotask(() => ended(error)) : void setImmediate(raise, error)));
}

/** Whether the program has called `close()`. */
export function isClosed(session: Pick<RecipeConnection, 'now'>): boolean {
  return ['closing', 'closed'].includes(session.now().state);
}
