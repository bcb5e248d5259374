/**
 * `zootrope/machines/zookeeper`: the session and lock machines on a real ensemble. An entry point of its own, so that
 * `zootrope/machines` needs no sockets. See docs/api/machines-zookeeper.md.
 */

export { fencingToken } from './invoked.ts';
export { lockOn, type LockOnInput } from './lock-on.ts';
export { sessionOn, type SessionActor, type SessionOnOptions } from './session-on.ts';
export { withLock } from './with-lock.ts';
