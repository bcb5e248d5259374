/** The grammar's events and counters that a text's run can have. */
import { writtenName } from '../../../text/names.ts';
import { isBreaker } from '../build/participants.ts';
import { validate } from '../build/validate.ts';
import { counters, eventForms, type Counter, type ScriptEvent } from '../parse/events.ts';
import { tryParse, uniqueBy, type TextDraft } from './draft.ts';
import { calledService, clientNames, samplesOf } from './phrases.ts';

interface EventPhrase extends Pick<ScriptEvent, 'who' | 'does'> {
  /** `holds the lock` */
  predicate: string;
  isState?: boolean;
  lasts?: boolean;
}

const eventSamples = samplesOf(eventForms);

const hasBreaker = ({ resources }: TextDraft) => resources.some(isBreaker);

/** Expectations don't depend on each other, so one validation checks them all. */
function possible<T>({ script, setup }: TextDraft, items: readonly T[], claimOf: (item: T) => string): T[] {
  if (!setup) return [...items];
  const names = setup.names.map(writtenName);
  const expects = items.flatMap((item, line) => {
    const claim = claimOf(item);
    const parsed = tryParse(`expect ${claim}`, names);
    return parsed && 'expectation' in parsed ? [{ line, ...parsed.expectation }] : [];
  });
  const wrong = new Set(validate({ ...script, expects }, () => setup).diagnostics.map(({ line }) => line));
  return expects.filter(({ line }) => !wrong.has(line)).map(({ line }) => items[line]!);
}

/** Those to whom an event can happen. */
export function subjectsFor(draft: TextDraft, does: ScriptEvent['does'], clients = clientNames(draft)): string[] {
  if (does === 'open' || does === 'close') return hasBreaker(draft) ? ['the breaker'] : [];
  return does === 'charge' || does === 'recover' ? [calledService(draft) ?? []].flat() : clients;
}

export function eventsFor(draft: TextDraft, clients: string[]): EventPhrase[] {
  const { paths = [], permits = 1 } = draft.setup ?? {};
  const all = eventSamples.flatMap(({ words, node: { does, path, isState, lasts } }) => {
    const plain = permits > 1 && does === 'hold' ? words.replace('the lock', 'a permit') : words;
    const predicates = path ? paths.map((own) => words.replace(path, () => own)) : [plain];
    return subjectsFor(draft, does, clients).flatMap((who) =>
      predicates.map((predicate) => ({ who, does, predicate, isState, lasts })),
    );
  });
  return possible(draft, all, eventText);
}

/** One wording for each kind of event. A breaker is closed from the start, so its changes say more than its states. */
export function mainEvents(draft: TextDraft, client: string | undefined): EventPhrase[] {
  const all = eventsFor(draft, client === undefined ? [] : [client]);
  const changes = all.filter(({ does, isState }) => !isState || (does !== 'open' && does !== 'close'));
  return uniqueBy(changes, ({ does }) => does);
}

export const eventText = ({ who, predicate }: EventPhrase): string => `${who} ${predicate}`;

/** `bo never writes`, `bo is always listed`, `bo writes 2 times` */
export function frequenciesOf(event: EventPhrase): string[] {
  const { who, predicate } = event;
  const plain = eventText(event);
  if (event.lasts || who === 'nobody') return [plain];
  const adverbs = ['never', 'always'].map((how) => `${who} ${predicate.replace(/^(is )?/, `$1${how} `)}`);
  return [plain, ...adverbs, `${plain} again`, `${plain} 2 times`, `${plain} at most 2 times`];
}

const harmless = new Set<Counter['id']>(['write', 'call', 'charge', 'worker', 'job', 'holder', 'leader']);

export function countersFor(draft: TextDraft): Counter[] {
  // Without permits, the service never names two holders or leaders.
  const isMoot: Partial<Record<Counter['id'], boolean>> = {
    refusedCall: !hasBreaker(draft),
    holder: draft.setup?.permits === 1,
    leader: true,
  };
  const relevant = counters.filter(({ id }) => !isMoot[id]);
  const isHarm = ({ id }: Counter) => Number(!harmless.has(id));
  return possible(draft, relevant, (counter) => amountsOf(counter)[0]!).sort((a, b) => isHarm(b) - isHarm(a));
}

/** The most common claim first: that harm never happens, or how often anything else does. */
export function amountsOf({ id, singular, plural }: Counter): string[] {
  if (id === 'job') return ['once', 'twice', 'at most 2 times'].map((times) => `the job runs ${times}`);
  const numbers = [`at most 1 ${singular}`, `2 ${plural}`, `at least 2 ${plural}`];
  const whether = [`no ${singular}`, `a ${singular}`];
  if (id === 'holder' || id === 'leader') return numbers.slice(1);
  return harmless.has(id) ? [...numbers, ...whether] : [...whether, ...numbers];
}

export const timeBounds = (time = '15 s'): string[] => [`before ${time}`, `after ${time}`, `at ${time}`, 'at the end'];

/** The first caller, or the client that has to wait for the first. */
function usualSubject(draft: TextDraft): string | undefined {
  const [first, second = first] = clientNames(draft);
  if (draft.setup?.sources && draft.clients[1]?.isCrowd) return 'somebody';
  return calledService(draft) || draft.setup?.holds === 'registrar' ? first : second;
}

/** One claim for each counter and event. */
export function mainClaims(draft: TextDraft, client?: string): { claim: string; group: string }[] {
  const who = client ?? usualSubject(draft);
  return [
    ...countersFor(draft).map((counter) => ({ claim: amountsOf(counter)[0]!, group: 'Counts' })),
    ...mainEvents(draft, who).map((event) => ({ claim: eventText(event), group: 'Events' })),
  ];
}
