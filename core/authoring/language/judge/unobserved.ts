/** Finds the lines of a text that are about something that its run on a real ZooKeeper couldn't see. */
import { hiddenExpiriesOf, whyNoObserver } from '../../../analysis/facts/observed.ts';
import type { RunView } from '../../../pictures/timeline/run-view.ts';
import type { Setup } from '../build/setup.ts';
import type { Counter, ScriptEvent } from '../parse/events.ts';
import { eventsIn, type Expectation, type ScheduledFault } from '../parse/script.ts';
import { timesOf } from './event-times.ts';
import { nameInSentence } from './wording.ts';

/** The server decides these, whatever the clients believe. */
const serverEvents: readonly ScriptEvent['does'][] = ['hold', 'lead', 'letGo', 'lose', 'expire'];
const serverCounters: readonly Counter['id'][] = [
  'holder',
  'leader',
  'strayWrite',
  'strayCall',
  'falseHolder',
  'falseLeader',
  'deadlock',
];

/** @returns the reason as a sentence, or undefined if the run saw all that the line needs. */
export function whyUnobserved(statement: Expectation | ScheduledFault, run: RunView, setup: Setup): string | undefined {
  const events = eventsIn(statement);
  const claim = 'claim' in statement ? statement.claim : undefined;
  const needsServer =
    events.some(({ does }) => serverEvents.includes(does)) ||
    (claim && 'counter' in claim && serverCounters.includes(claim.counter.id));
  const noObserver = needsServer ? whyNoObserver(run.trace) : undefined;
  if (noObserver !== undefined) return `Only an observing session can see that, and ${noObserver}.`;
  const bound = claim?.bound;
  const untilMs = bound && bound.is !== 'after' && 'atMs' in bound.than ? bound.than.atMs : Infinity;
  for (const event of events.filter(({ does }) => does === 'expire')) {
    const isSettledByOne = claim && 'how' in claim && !bound && !event.count;
    if (isSettledByOne && timesOf(event, run, setup).length > 0) continue;
    const isMeant = (who: string) => (setup.names.includes(event.who) ? who === event.who : setup.names.includes(who));
    const hidden = hiddenExpiriesOf(run.trace).find(({ who, lastHeardMs }) => isMeant(who) && lastHeardMs < untilMs);
    if (hidden)
      return `A real server shows an expiry only by deleting the session’s znodes, and ${nameInSentence(hidden.who, setup)} had none.`;
  }
  return undefined;
}
