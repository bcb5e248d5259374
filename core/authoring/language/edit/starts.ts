import { tokenize } from '../parse/tokens.ts';
import { subjectsIn } from './outline.ts';
import { conjugate } from './phrases.ts';

/** A way to begin a text. */
interface Start {
  label: string;
  who: string;
  /** In the plural. */
  clauses: readonly string[];
  more?: readonly string[];
}

const job = ['work 5 s', 'write the report'];
const traffic = ['call payments 10 times a second', 'give up after 1 s'];

export const starts: readonly Start[] = [
  { label: 'take a lock', who: 'ana and bo', clauses: ['take /lock', ...job] },
  {
    label: 'take a lock with a TTL on Redis',
    who: 'ana and bo',
    clauses: ['take /lock with a TTL of 10 s', ...job],
    more: ['on Redis'],
  },
  { label: 'elect a leader', who: 'ana and bo', clauses: ['stand for leader', 'write the prices every 2 s'] },
  { label: 'register a service', who: 'checkout', clauses: ['register /services/checkout'] },
  { label: 'make a payment', who: 'shop', clauses: ['pay the bank', 'give up after 2 s', 'try 3 times'] },
  { label: 'call a service', who: 'web', clauses: traffic },
  {
    label: 'retry in a chain of calls',
    who: 'app',
    clauses: ['call api', 'try 3 times'],
    more: ['api calls search, tries 3 times'],
  },
  {
    label: 'call through a circuit breaker',
    who: 'web',
    clauses: traffic,
    more: ['the breaker opens after 5 failures for 30 s'],
  },
  {
    label: 'overload a service',
    who: '50 callers',
    clauses: ['call the model at once'],
    more: ['the model serves 5 calls at a time'],
  },
];

export const headcount = (who: string): number =>
  Number(/^\d+(?= )/.exec(who)?.[0] ?? subjectsIn(tokenize(who)).length);

export function declaration(who: string, clauses: readonly string[]): string {
  return `${who} ${clauses.map((clause) => conjugate(clause, headcount(who))).join(', ')}`;
}

export const linesOfStart = ({ who, clauses, more = [] }: Start): string[] => [declaration(who, clauses), ...more];

/** Names for new participants and things, and for renaming. */
export const spareNames = {
  client: ['ana', 'bo', 'cy', 'dee', 'eli', 'fay', 'gus', 'hal'],
  caller: ['web', 'app', 'mobile', 'batch', 'admin'],
  target: ['the database', 'storage', 'payments', 'search', 'the model'],
  what: ['the report', 'the order', 'the stock', 'the ledger'],
  path: ['/orders', '/accounts', '/jobs'],
};

export function unusedIn(text: string, names: readonly string[]): string[] {
  const words = new Set(text.toLowerCase().split(/[\s,.:'’"“”]+/));
  return names.filter((name) => !words.has(name.replace(/^the /, '')));
}
