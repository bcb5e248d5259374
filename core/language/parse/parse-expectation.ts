import { isVerb, matchForm, withoutArticles } from './form.ts';
import { eventForms, counters, type ScriptEvent, type Counter } from './events.ts';
import { meant } from './nearest.ts';
import { cut, happeningOf, replaceTokens } from './parse-line.ts';
import { Slip, type Bound, type Assertion, type Expectation } from './script.ts';
import { tokenize, type Token } from './tokens.ts';

/** `expect a late write`, `expect at most 3 calls`, `expect bo never holds the lock`, `expect no failed call after 30 s`. */
export function readExpected(
  line: string,
  [, ...tokens]: readonly Token[],
  names: readonly string[],
  faultMs?: number,
): Omit<Expectation, 'line'> {
  const text = line.trim();
  const by = tokens.findIndex(({ text }, at) => isLimit(text) && tokens[at + 1]?.kind === 'time');
  if (by !== -1) throw otherLimit(line, tokens[by]!, tokens[by + 1]!, faultMs);
  const at = tokens.findIndex((token, i) => isBound(token, tokens[i + 1]));
  const own = at === -1 ? tokens : tokens.slice(0, at);
  const is = tokens[at]?.text as Bound['is'] | undefined;
  if (withoutArticles(own).length === 0) throw new Slip('Expect what?', 'expect no late write');
  const counted = jobIn(own, names) ?? amountOf(own);
  const counter = thingOf(counted);
  const claim: Assertion = counter
    ? { counter, least: counted.least, most: counted.most }
    : (ofSeveral(line, own, names, is) ?? ofOne(line, own, names, is));
  return { text, claim: within(claim, is && boundOf(line, tokens.slice(at), names, claim)) };
}

/** How many have done something by some time shows only then. */
function within(claim: Assertion, bound: Bound | undefined): Assertion {
  const most = 'event' in claim ? claim.event.count?.most : undefined;
  const isTally = most !== undefined && most < Infinity && 'how' in claim && claim.how === 'ever';
  if (isTally && bound?.is !== 'after')
    return { ...claim, bound: { is: 'at', than: bound?.than ?? { atMs: Infinity } } };
  return bound ? { ...claim, bound } : claim;
}

/** `bo never holds the lock`, `the breaker opens 3 times`. */
function ofOne(
  line: string,
  tokens: readonly Token[],
  names: readonly string[],
  is: Bound['is'] | undefined,
): Assertion {
  const [who] = withoutArticles(tokens);
  if (!names.includes(who!.text) && !isAnybody(who!.text)) throw notCounted(line, tokens, names);
  const often = timesIn(tokens);
  if (often) return { event: happeningOf(line, often.rest, names), least: often.least, most: often.most };
  const how = howIn(tokens);
  const does = tokens.filter(({ text }, at) => at === 0 || (text !== how && !(is === 'at' && text === 'still')));
  const event = happeningOf(line, does, names);
  // At a time, a lock may be nobody's.
  const isFree = is === 'at' && (event.does === 'hold' || event.does === 'lead');
  if (who!.text === 'nobody' && !isFree) return { event: { ...event, who: 'somebody' }, how: 'never' };
  return how === 'ever' && is === undefined ? ofAll(event) : { event, how };
}

/** `everybody is done`, `at least 2 are always listed`: of several, a state is one that they are in at the same time. */
function ofSeveral(
  line: string,
  tokens: readonly Token[],
  names: readonly string[],
  is: Bound['is'] | undefined,
): Assertion | undefined {
  const isAll = isEverybody(tokens[0]?.text);
  const { least, most, rest } = isAll ? { least: Infinity, most: Infinity, rest: tokens.slice(1) } : amountOf(tokens);
  const how = howIn(rest);
  const does = rest
    .filter(({ text }) => text !== how)
    .map((token) => (token.text === 'are' ? { ...token, text: 'is' } : token));
  if (rest.length === tokens.length || !eventForms.some((form) => matchForm(form, does))) return undefined;
  const who = isAll ? 'everybody' : cut(line, tokens.slice(0, -rest.length));
  const { isState, ...found } = happeningOf(line, [{ ...tokens[0]!, kind: 'word' }, ...does], names);
  const event: ScriptEvent = { ...found, who, count: { least, most } };
  // By some time, each has been in it.
  if (how === 'ever' && (!isState || is === 'before' || (is === undefined && isAll))) return { event, how };
  return { event: { ...event, isState: true }, how: is === 'at' ? 'ever' : how === 'never' ? how : 'always' };
}

const isEverybody = (word?: string) => word === 'everybody' || word === 'everyone';
const isAnybody = (word: string) => word === 'nobody' || word === 'somebody';

const howIn = (tokens: readonly Token[]) =>
  (tokens.find(({ text }) => text === 'never' || text === 'always')?.text as 'never' | 'always' | undefined) ?? 'ever';

/** `at 5 s` is one, and `at most` isn't. */
const isBound = ({ text }: Token, next?: Token) =>
  text === 'before' || text === 'after' || (text === 'at' && !['most', 'least', 'once'].includes(next?.text ?? ''));

function boundOf(line: string, tokens: readonly Token[], names: readonly string[], claim: Assertion): Bound {
  const [first, ...than] = tokens;
  const is = first!.text as Bound['is'];
  if (than.length === 1 && than[0]!.kind === 'time') return { is, than: { atMs: than[0]!.value } };
  const [only, ...more] = withoutArticles(than);
  if (is === 'at' && more.length === 0 && only?.text === 'end') return { is, than: { atMs: Infinity } };
  // `bo holds the lock before cy`
  if (is !== 'at' && more.length === 0 && only && names.includes(only.text) && 'event' in claim)
    return { is, than: { after: { ...claim.event, who: only.text } } };
  if (is === 'at' || than.length === 0 || than[0]!.kind === 'number') {
    const time = than[0]?.kind === 'number' ? `${than[0].text} s` : '15 s';
    throw new Slip(
      `${is === 'at' ? 'At' : is === 'before' ? 'Before' : 'After'} what time?`,
      replaceTokens(line, tokens, `${is} ${time}`),
    );
  }
  return { is, than: { after: happeningOf(line, than, names) } };
}

/** Without a time. What stays as it is, is so at the end. */
function ofAll(event: ScriptEvent): Assertion {
  if (!event.lasts) return { event, how: 'ever' };
  return event.does === 'close'
    ? { event: { who: event.who, does: 'open' }, how: 'never' }
    : { event, how: 'ever', bound: { is: 'at', than: { atMs: Infinity } } };
}

const isLimit = (word: string) => ['by', 'within', 'until', 'till', 'in'].includes(word);

/** `within 20 s` counts from what breaks, and `before 30 s` from the beginning of the run. */
function otherLimit(line: string, word: Token, time: Token, faultMs = 0): Slip {
  if (word.text !== 'within' || faultMs === 0)
    return new Slip(`“${word.text}” isn’t understood`, replaceTokens(line, [word], 'before'));
  const atS = (faultMs + time.value) / 1000;
  const says = `Times count from the beginning of the run, and something breaks at ${faultMs / 1000} s`;
  return new Slip(says, replaceTokens(line, [word, time], `before ${atS} s`));
}

interface Amount {
  least: number;
  most: number;
  /** What there is so many of. */
  rest: readonly Token[];
}

/** `the job runs twice`, whatever they call it. */
function jobIn(tokens: readonly Token[], names: readonly string[]): Amount | undefined {
  const often = timesIn(tokens);
  const [job, runs, ...more] = often ? withoutArticles(often.rest) : [];
  const isJob =
    job?.kind === 'word' && !names.includes(job.text) && isVerb(runs?.text ?? '', 'run') && more.length === 0;
  return often && isJob ? { ...often, rest: tokenize('run of the job') } : undefined;
}

/** `… at most twice`, `… exactly 3 times`. */
function timesIn(tokens: readonly Token[]): Amount | undefined {
  const number = tokens.length - 2;
  if (tokens[number]?.kind !== 'number' || !/^times?$/.test(tokens[number + 1]!.text)) return undefined;
  const isBound = tokens[number - 2]?.text === 'at' && ['most', 'least'].includes(tokens[number - 1]!.text);
  const isExact = ['exactly', 'only', 'just'].includes(tokens[number - 1]?.text ?? '');
  const at = number - (isBound ? 2 : isExact ? 1 : 0);
  const { least, most } = amountOf(tokens.slice(isBound ? at : number));
  return { least, most, rest: tokens.slice(0, at) };
}

function amountOf(tokens: readonly Token[]): Amount {
  const [first, second, third] = tokens;
  const of = (least: number, most: number, words: number) => ({ least, most, rest: tokens.slice(words) });
  if (first?.text === 'no') return of(0, 0, 1);
  if (first?.text === 'a' || first?.text === 'an') return of(1, Infinity, 1);
  if (first?.kind === 'number') return of(first.value, first.value, 1);
  if (first?.text === 'at' && third?.kind === 'number') {
    if (second?.text === 'most') return of(0, third.value, 3);
    if (second?.text === 'least') return of(third.value, Infinity, 3);
  }
  return of(1, Infinity, 0);
}

function thingOf({ rest, least, most }: Amount): Counter | undefined {
  const said = rest.map(({ text }) => text).join(' ');
  const counter = counters.find(({ singular: one, plural: many }) => said === one || said === many);
  // According to ZooKeeper there is never more than one, so an author who expects one means those that believe they are.
  const isRival =
    (counter?.id === 'holder' || counter?.id === 'leader') && least < 2 && (most < 2 || most === Infinity);
  return isRival ? undefined : counter;
}

function notCounted(line: string, all: readonly Token[], names: readonly string[]): Slip {
  const tokens = (jobIn(all, names) ?? amountOf(all)).rest;
  const whole = `“${line.trim().replace(/^\S+ /, '')}” can’t be checked`;
  const words = tokens.map(({ text }) => text);
  const scored = counters
    .filter(({ id }) => !['holder', 'leader', 'job', 'worker'].includes(id))
    .map((counter) => {
      const own = counter.singular.split(' ').filter((word) => word !== 'the' && word !== 'lock');
      const hits = words.filter((word) => own.includes(word) || meant(word, own) !== undefined).length;
      return {
        counter,
        score: 2 * hits + words.filter((word) => counter.synonyms.includes(word)).length - own.length / 10,
      };
    });
  const { counter, score } = scored.reduce((a, b) => (b.score > a.score ? b : a));
  const number = all.find(({ kind }, at) => kind === 'number' && at > 0);
  // One leader is no false leader.
  if (number && scored.some((candidate) => candidate.score > 1) && !counter.id.startsWith('false')) {
    const said = `${number.text} ${number.value === 1 ? counter.singular : counter.plural}`;
    return new Slip(whole, replaceTokens(line, all, said));
  }
  const isCount = all.length > tokens.length;
  const name = isCount ? undefined : meant(withoutArticles(all)[0]?.text ?? '', names);
  if (name !== undefined)
    return new Slip(
      `Nobody is called ${withoutArticles(all)[0]!.text}`,
      replaceTokens(line, withoutArticles(all).slice(0, 1), name),
    );
  const isNo = words.some((word) => ['no', 'not', 'never', 'without', 'one', 'only', '1'].includes(word));
  const amount = all.length > tokens.length ? cut(line, all.slice(0, all.length - tokens.length)) : isNo ? 'no' : 'a';
  const count = /^\d|^a$|^an$|^no$|^at /.test(amount) ? amount : 'a';
  const noun = /\d/.test(count) && !/ 1$|^1$/.test(count) ? counter.plural : counter.singular;
  if (counter.id === 'charge' && words.some((word) => /^(double|twice|duplicate)/.test(word)))
    return new Slip(whole, replaceTokens(line, all, 'at least 2 charges'));
  // A write, a charge or a call there is in nearly every run: to expect one would check nothing.
  const saysNothing = count === 'a' && ['write', 'charge', 'call'].includes(counter.id);
  if (score <= 0 || saysNothing) return new Slip(whole);
  return new Slip(whole, replaceTokens(line, all, `${count} ${noun}`));
}
