import { ParseError, syntaxError } from './diagnostic.ts';
import { counters, eventForms, parseEvent, type Counter, type ScriptEvent } from './events.ts';
import { isVerb, matchAny, withoutArticles } from './form.ts';
import type { Assertion, Bound, Expectation } from './script.ts';
import { sourceText, tokenize, type Token } from './tokens.ts';

/** `expect a late write`, `expect at most 3 calls`, `expect bo never holds the lock`, `expect no failed call after 30 s`. */
export function parseExpectation(
  line: string,
  [, ...tokens]: readonly Token[],
  names: readonly string[],
): Omit<Expectation, 'line'> {
  const text = line.trim();
  const at = tokens.findIndex((token, i) => isBound(token, tokens[i + 1]));
  const own = at === -1 ? tokens : tokens.slice(0, at);
  const is = tokens[at]?.text as Bound['is'] | undefined;
  if (withoutArticles(own).length === 0) throw syntaxError('Expect what?');
  const counted = parseJobCount(own, names) ?? parseAmount(own);
  const counter = findCounter(counted);
  const claim: Assertion = counter
    ? { counter, least: counted.least, most: counted.most }
    : (parseGroup(line, own, is) ?? parseSingle(line, own, names, is));
  return { text, claim: withBound(claim, is && parseBound(line, tokens.slice(at), names, claim)) };
}

/** An upper limit on how many have done something can only be checked at the end of the period. */
function withBound(claim: Assertion, bound: Bound | undefined): Assertion {
  const most = 'event' in claim ? claim.event.count?.most : undefined;
  const isTally = most !== undefined && most < Infinity && 'how' in claim && claim.how === 'ever';
  const isUpTo = bound?.is !== 'at';
  if (isTally && bound?.is !== 'after')
    return { ...claim, bound: { is: 'at', than: bound?.than ?? { atMs: Infinity }, isUpTo } };
  return bound ? { ...claim, bound } : claim;
}

/** `bo never holds the lock`, `the breaker opens 3 times`. */
function parseSingle(line: string, tokens: readonly Token[], names: readonly string[], is?: Bound['is']): Assertion {
  const [who] = withoutArticles(tokens);
  if (!names.includes(who!.text) && !isAnybody(who!.text)) throw uncheckable(line, tokens);
  const often = parseRepetitions(tokens);
  if (often) return { event: parseEvent(line, often.rest), least: often.least, most: often.most };
  const how = quantifierIn(tokens);
  const does = tokens.filter(({ text }, at) => at === 0 || (text !== how && !(is === 'at' && text === 'still')));
  const event = parseEvent(line, does);
  // `nobody holds the lock at 5 s` is about that instant; any other `nobody` means never.
  const isFree = is === 'at' && (event.does === 'hold' || event.does === 'lead');
  if (who!.text === 'nobody' && !isFree) return { event: { ...event, who: 'somebody' }, how: 'never' };
  return how === 'ever' && is === undefined ? unboundedAssertion(event) : { event, how };
}

/** `everybody is done`, `at least 2 are always listed`. A group must be in a state at the same time. */
function parseGroup(line: string, tokens: readonly Token[], is: Bound['is'] | undefined): Assertion | undefined {
  const isAll = isEverybody(tokens[0]?.text);
  const { least, most, rest } = isAll
    ? { least: Infinity, most: Infinity, rest: tokens.slice(1) }
    : parseAmount(tokens);
  const how = quantifierIn(rest);
  const does = rest
    .filter(({ text }) => text !== how)
    .map((token) => (token.text === 'are' ? { ...token, text: 'is' } : token));
  if (rest.length === tokens.length || !matchAny(eventForms, does)) return undefined;
  const who = isAll ? 'everybody' : sourceText(line, tokens.slice(0, -rest.length));
  const { isState, ...found } = parseEvent(line, [{ ...tokens[0]!, kind: 'word' }, ...does]);
  const event: ScriptEvent = { ...found, who, count: { least, most } };
  // Here it is enough that each has been in the state at some point.
  if (how === 'ever' && (!isState || is === 'before' || (is === undefined && isAll))) return { event, how };
  return { event: { ...event, isState: true }, how: is === 'at' ? 'ever' : how === 'never' ? how : 'always' };
}

const isEverybody = (word?: string) => word === 'everybody' || word === 'everyone';
const isAnybody = (word: string) => word === 'nobody' || word === 'somebody';

const quantifierIn = (tokens: readonly Token[]) =>
  (tokens.find(({ text }) => text === 'never' || text === 'always')?.text as 'never' | 'always' | undefined) ?? 'ever';

/** `at 5 s` starts a bound, and `at most` doesn't. */
export const isBound = ({ text }: Token, next?: Token): boolean =>
  text === 'before' || text === 'after' || (text === 'at' && !['most', 'least', 'once'].includes(next?.text ?? ''));

function parseBound(line: string, tokens: readonly Token[], names: readonly string[], claim: Assertion): Bound {
  const [first, ...than] = tokens;
  const is = first!.text as Bound['is'];
  if (than.length === 1 && than[0]!.kind === 'time') return { is, than: { atMs: than[0]!.value } };
  const [only, ...more] = withoutArticles(than);
  if (is === 'at' && more.length === 0 && only?.text === 'end') return { is, than: { atMs: Infinity } };
  // `bo holds the lock before cy`
  if (is !== 'at' && more.length === 0 && only && names.includes(only.text) && 'event' in claim)
    return { is, than: { after: { ...claim.event, who: only.text } } };
  if (is === 'at' || than.length === 0 || than[0]!.kind === 'number')
    throw syntaxError(`“${sourceText(line, tokens)}” isn’t understood. A time is written as in “${is} 15 s”`);
  return { is, than: { after: parseEvent(line, than) } };
}

/** `stays closed` means that it never opens, and `stays open` that it is open at the end. */
function unboundedAssertion(event: ScriptEvent): Assertion {
  if (!event.lasts) return { event, how: 'ever' };
  return event.does === 'close'
    ? { event: { who: event.who, does: 'open' }, how: 'never' }
    : { event, how: 'ever', bound: { is: 'at', than: { atMs: Infinity } } };
}

interface Amount {
  least: number;
  most: number;
  /** The tokens that say what is counted. */
  rest: readonly Token[];
}

/** `the job runs twice`, with any noun for the job. */
function parseJobCount(tokens: readonly Token[], names: readonly string[]): Amount | undefined {
  const often = parseRepetitions(tokens);
  const [job, runs, ...more] = often ? withoutArticles(often.rest) : [];
  const isJob =
    job?.kind === 'word' && !names.includes(job.text) && isVerb(runs?.text ?? '', 'run') && more.length === 0;
  return often && isJob ? { ...often, rest: tokenize('run of the job') } : undefined;
}

/** `… at most twice`, `… exactly 3 times`. */
function parseRepetitions(tokens: readonly Token[]): Amount | undefined {
  const number = tokens.length - 2;
  if (tokens[number]?.kind !== 'number' || !/^times?$/.test(tokens[number + 1]!.text)) return undefined;
  const compared = tokens.findIndex((_, at) => parseComparison(tokens.slice(at))?.rest.length === 1);
  const isExact = ['exactly', 'only', 'just'].includes(tokens[number - 1]?.text ?? '');
  const at = compared === -1 ? number : compared;
  return { ...parseAmount(tokens.slice(at)), rest: tokens.slice(0, isExact ? at - 1 : at) };
}

/** `at most 3 …`, `more than 1 …`. */
function parseComparison(tokens: readonly Token[]): Amount | undefined {
  const at = tokens.findIndex(({ kind }) => kind === 'number');
  if (at === -1) return undefined;
  const { value } = tokens[at]!;
  const words = tokens
    .slice(0, at)
    .map(({ text }) => text)
    .join(' ');
  const of = (least: number, most: number) => ({ least, most, rest: tokens.slice(at + 1) });
  if (words === 'at most' || words === 'no more than') return of(0, value);
  if (words === 'at least') return of(value, Infinity);
  if (words === 'more than') return of(Math.floor(value) + 1, Infinity);
  return /^(fewer|less) than$/.test(words) && value > 0 ? of(0, Math.ceil(value) - 1) : undefined;
}

function parseAmount(tokens: readonly Token[]): Amount {
  const compared = parseComparison(tokens);
  if (compared) return compared;
  const [first] = tokens;
  const of = (least: number, most: number, words: number) => ({ least, most, rest: tokens.slice(words) });
  if (first?.text === 'no') return of(0, 0, 1);
  if (first?.text === 'a' || first?.text === 'an') return of(1, Infinity, 1);
  if (first?.kind === 'number') return of(first.value, first.value, 1);
  return of(1, Infinity, 0);
}

function findCounter({ rest, least, most }: Amount): Counter | undefined {
  const phrase = rest
    .map(({ text }) => text)
    .join(' ')
    .replace('a permit', 'the lock');
  const counter = counters.find(({ singular, plural }) => phrase === singular || phrase === plural);
  // `no leader` and `a leader` could be about any instant, or about the whole run.
  const isVague =
    (counter?.id === 'holder' || counter?.id === 'leader') && least < 2 && (most < 1 || most === Infinity);
  return isVague ? undefined : counter;
}

/** The error for an expectation that names no counter and no participant. */
function uncheckable(line: string, tokens: readonly Token[]): ParseError {
  const [who, ...rest] = withoutArticles(parseRepetitions(tokens)?.rest ?? tokens);
  const does = rest.filter(({ text }) => !['never', 'always', 'again'].includes(text));
  const isName = who?.kind === 'word' && !['no', 'both', 'all', 'they', 'there', 'double'].includes(who.text);
  if (isName && matchAny(eventForms, does))
    return new ParseError('unknown-name', `Unknown name “${who.spelling ?? who.text}”`);
  return new ParseError('uncheckable', `“${line.trim().replace(/^\S+ /, '')}” isn’t understood`);
}
