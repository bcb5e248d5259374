/** Tells whether a request that passed a check could have come from a client that didn't hold the lock. */
import type { Caveat, SentCall } from './claim.ts';
import type { NamedTurns } from './lock-turns.ts';
import type { TransactionObserver } from './transaction-observer.ts';

const advice = "Send the client's name in the header Zootrope-Client";

/** @param holder the one that the request was credited to. @param locks those that would allow it. */
export function senderDoubt(
  call: SentCall,
  holder: { session: string; lock: string },
  locks: readonly NamedTurns[],
  observer: TransactionObserver,
): Caveat | undefined {
  const { nameOf, sessions } = observer;
  const request = `${call.method} ${call.path}`;
  const isNamed = call.sessions.some((session) => nameOf(session) === call.client);
  if (call.client !== undefined && !isNamed)
    return {
      text: `The check can't tell who sent ${request}: its header Zootrope-Client says "${call.client}", and no client has that name. ${nameOf(holder.session)} held ${holder.lock}`,
    };
  const suspects = (call.sessions.length > 0 ? call.sessions : sessions()).filter(isSuspectOf(locks, observer));
  const loser = suspects.findLast((session) => locks.some(([, turns]) => turns.losers().includes(session)));
  const suspect = loser ?? suspects[0];
  if (suspect === undefined)
    // The only client is the likely sender, but any other process could be too.
    return call.sessions.length > 0
      ? undefined
      : {
          text: `The check can't tell who sent ${request}, and assumes that ${nameOf(holder.session)} did. ${advice}`,
          isQuiet: true,
        };
  const other = isNamed ? 'another client of that name' : nameOf(suspect);
  return {
    text: `The check can't tell whether ${request} came from ${nameOf(holder.session)}, which held ${holder.lock}, or from ${other}, which ${loser ? 'had lost it' : 'did not'}. ${isNamed ? 'Give each client its own name' : advice}`,
  };
}

function isSuspectOf(
  locks: readonly NamedTurns[],
  { nameOf, endOf, isNamed }: TransactionObserver,
): (session: string) => boolean {
  const holders = locks.flatMap(([, turns]) => turns.holders().map(({ session }) => session));
  return (session) => {
    if (holders.includes(session)) return false;
    if (endOf(session) === undefined) return true;
    // A holder's own earlier session.
    if (holders.some((holder) => nameOf(holder) === nameOf(session))) return false;
    // Tests set up their znodes on a session of its own, and some apps open a session for each job.
    return endOf(session) === 'expired' || (isNamed(session) && locks.some(([, turns]) => turns.turnOf(session)));
  };
}
