import type { RunView } from '../../../core/frame/figure/run.ts';
import type { ScriptEvent, Counter } from '../../../core/language/parse/events.ts';
import { judge } from '../../../core/language/judge/judge.ts';
import { occurrences } from '../../../core/language/judge/occurrences.ts';
import { isAboutHarm } from '../../../core/language/judge/remedies.ts';
import type { Setup } from '../../../core/language/build/setup.ts';
import type { Expectation, Script } from '../../../core/language/parse/script.ts';
import { emptyHanded } from '../../../core/language/judge/verdict.ts';

/** What orange means on the map of a text. */
interface Harm {
  says: string;
  isIn: (run: RunView, setup: Setup) => boolean;
  /** Whether it may depend on when a fault began, and not only on what the actors did. */
  readsFaults: boolean;
}

/** What a text expects says what it's afraid of, whether it expects that or the opposite. */
export function harmOf({ expects }: Script): Harm {
  const feared = expects.flatMap(({ claim }) => (isAboutHarm(claim) ? [claim.counter] : []));
  if (feared.length > 0)
    return {
      says: [
        ...new Set(feared.map(({ id, singular: one }) => (id === 'charge' ? 'more than one charge' : `a ${one}`))),
      ].join(' or '),
      isIn: (run, setup) => feared.some(({ id }) => happens(id, run, setup)),
      // These are read from lanes, whose spans a freeze splits.
      readsFaults: feared.some(({ id }) => id === 'falseHolder' || id === 'falseLeader'),
    };
  if (expects.length > 0)
    return {
      says: expects.map(saying).join(' or '),
      isIn: (run, setup) =>
        expects.some((expectation) => judge(expectation, run, setup).holds === isUnwanted(expectation)),
      readsFaults: true,
    };
  return {
    says: 'something goes wrong',
    isIn: (run, setup) =>
      // Where nobody takes a lock, one write over another is no news.
      (setup.isGuarded !== false && happens('lateWrite', run, setup)) ||
      others.some((id) => happens(id, run, setup)) ||
      (setup.holds === 'registrar' && emptyHanded(run, setup) !== undefined),
    readsFaults: false,
  };
}

const others = ['lostUpdate', 'deadlock', 'charge'] as const;

function happens(id: Counter['id'], run: RunView, setup: Setup): boolean {
  return occurrences({ id }, run, setup).length > (id === 'charge' ? 1 : 0);
}

function saying(expectation: Expectation): string {
  const claim = expectation.text.replace(/^\W*expect\s+(that\s+)?/i, '');
  return isUnwanted(expectation) ? claim : `not so: ${claim}`;
}

const unwantedThings: readonly Counter['id'][] = ['refusedWrite', 'refusedCall'];
const unwanted: readonly ScriptEvent['does'][] = ['lose', 'expire', 'giveUp', 'missing', 'open'];

/** Nobody wants a breaker to open, or a lock never to be had, or late. */
function isUnwanted({ claim }: Expectation): boolean {
  if ('counter' in claim) return unwantedThings.includes(claim.counter.id) && claim.least > 0;
  return unwanted.includes(claim.event.does) !== isOpposite(claim);
}

/** Whether it's wanted that something doesn't happen, or not soon. */
function isOpposite(claim: Exclude<Expectation['claim'], { counter: Counter }>): boolean {
  if ('most' in claim) return claim.most === 0;
  return claim.how === 'never' || (claim.bound?.is === 'after' && 'atMs' in claim.bound.than);
}
