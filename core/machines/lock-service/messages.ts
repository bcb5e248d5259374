/**
 * Every request may be repeated. `id` is random for each attempt to get the lock, so a restarted process is a new
 * client.
 */
export type LockRequest = { id: number; holder: string; sentMs: number } & RequestBody;

export type LockAnswer = { id: number } & AnswerBody;

type RequestBody =
  /** `over`: the version that the waiter has seen unchanged for a whole term. */
  { type: 'acquire'; over?: number } | { type: 'renew' | 'release' };

type AnswerBody =
  /** `sentMs` is that of the request. */
  | { type: 'granted'; sentMs: number; token?: number }
  | { type: 'renewed'; sentMs: number }
  /** `version` changes with every grant and renewal. */
  | { type: 'busy'; version: number }
  /** To a waiter: it's worth asking again. This stands for a watch, a wake-up or the next poll, which the trace leaves out. */
  | { type: 'vacant' }
  /** To a renewal: the client no longer holds the lock. */
  | { type: 'lapsed' }
  /** To a release. Distinct from `lapsed`, so that a delayed refusal of a renewal isn't mistaken for this answer. */
  | { type: 'released' | 'notOwned' };
