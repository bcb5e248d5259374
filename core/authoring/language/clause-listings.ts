/** A scenario has no code, so a card lists the clauses that its author wrote about it. */
import type { Harm } from '../../analysis/check/harm.ts';
import { groupBy } from '../../collections/group-by.ts';
import type { MachineId, QualifiedState } from '../../machines/catalogue.ts';
import { flawNotes } from '../../pictures/stage/flaw-notes.ts';
import { addressOf } from '../../pictures/stage/read/actors.ts';
import { type Blame, blameAt, type ChooseCode, type ListingLine } from '../../pictures/stage/read/code/listing.ts';
import { numberOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Action } from './parse/actions.ts';
import type { Script } from './parse/script.ts';

type Verb = Action['does'];
type VerbsByState = Partial<Record<QualifiedState, readonly Verb[]>>;

const calling = ['call', 'pay'] as const;
const backingOff = ['wait', 'backOff', 'try'] as const;
const retrying: VerbsByState = { 'retry:drawing': backingOff, 'retry:waiting': backingOff };
const timing: VerbsByState = { 'callTimeout:connecting': calling, 'callTimeout:reading': calling };

/**
 * A box follows the first of these machines that it runs. A state belongs to the first of its verbs that the author has used.
 * An errand's other states are those of its steps.
 */
const followed: Partial<Record<MachineId, VerbsByState>> = {
  errand: { 'errand:stopped': ['stopWhen'] },
  lockHolder: {
    'lockHolder:waiting': ['take', 'stand'],
    'lockHolder:calling': ['write', 'take', 'stand'],
    'lockHolder:stopped': ['stopWhen'],
  },
  election: {
    'election:standing': ['stand'],
    'election:leading': ['write', 'stand'],
    'election:doubtful': ['stopWhen', 'stand'],
  },
  registrar: { 'registrar:registering': ['register'], 'registrar:registered': ['register'] },
  gate: { 'gate:waiting': ['take'], 'gate:rejoining': ['take'], 'gate:calling': calling, ...retrying },
  breaker: { 'breaker:open': ['open', 'openAt'], 'breaker:halfOpen': ['probe'] },
  retry: { 'retry:trying': calling, ...retrying, ...timing },
  callTimeout: timing,
  arrivals: { 'arrivals:asking': calling, 'arrivals:waiting': calling },
  asker: { 'asker:waiting': calling },
  lookup: {},
};

/** The verbs that become an errand's steps, in the order of the text. A step that writes several times works in between. */
const stepStates: Partial<Record<Verb, readonly QualifiedState[]>> = {
  take: ['errand:waiting'],
  letGo: ['errand:leaving'],
  work: ['errand:working', 'errand:hanging'],
  read: ['errand:reading', 'errand:hanging'],
  write: ['errand:writing', 'errand:working', 'errand:hanging'],
};

/** A participant that the text only implies, such as a shop's customer, has no lines. */
export function clauseListings({ declarations }: Script, harms: readonly Harm[]): ChooseCode {
  const clausesByName = groupBy(
    declarations.flatMap(({ names, actions, clauses }) =>
      names.flatMap((name) => actions.map(({ does }, at) => ({ name, does, text: clauses[at]! }))),
    ),
    ({ name }) => name,
  );
  return ({ own }) => {
    const main = (Object.keys(followed) as MachineId[]).find((machine) => addressOf(own, machine) !== undefined);
    if (main === undefined) return undefined;
    const who = participantOf(addressOf(own, main)!);
    const clauses = clausesByName.get(who) ?? [];
    const verbs = clauses.map(({ does }) => does);
    const states = Object.entries(followed[main]!) as [QualifiedState, readonly Verb[]][];
    const clauseOf = (wanted: readonly Verb[]) => verbs.indexOf(wanted.find((verb) => verbs.includes(verb))!);
    const lines = clauses.map(({ does, text }, index): ListingLine => {
      const line = { text, flaw: () => blameOf(does, verbs, who, harms) };
      if (main !== 'errand' || !stepStates[does])
        return { ...line, at: states.filter(([, wanted]) => clauseOf(wanted) === index).map(([state]) => state) };
      const step = verbs.slice(0, index).filter((verb) => stepStates[verb]).length;
      return { ...line, at: stepStates[does], when: (_step, _moves, recorded) => numberOf(recorded, 'step') === step };
    });
    return { main, lines, title: 'Scenario' };
  };
}

/** A harm doesn't say which of two writes has done it, so neither is blamed. */
function blameOf(does: Verb, verbs: readonly Verb[], who: string, harms: readonly Harm[]): Blame | undefined {
  if (does === 'pay' && !verbs.includes('useKey'))
    return blameAt(
      harms.find(({ kind }) => kind === 'extra-charge'),
      'no key',
    );
  if (does !== 'write' || verbs.indexOf(does) !== verbs.lastIndexOf(does)) return undefined;
  const harm = harms.find(({ kind, culprit }) => culprit === who && (kind === 'late-write' || kind === 'lost-update'));
  if (harm?.kind === 'lost-update') return blameAt(harm, 'assumes no change');
  return blameAt(harm, verbs.includes('stand') ? flawNotes.unfencedLeader : flawNotes.unfenced);
}
