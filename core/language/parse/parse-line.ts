import { actionForms, type Action } from './actions.ts';
import { isVerb, matchForm, withoutArticles, type Form } from './form.ts';
import { eventForms, type ScriptEvent } from './events.ts';
import { meant, nearest } from './nearest.ts';
import { settingForms, type Settings } from './settings.ts';
import { findHost, type LockHost } from './services.ts';
import { strikeForms } from './faults.ts';
import { readExpected } from './parse-expectation.ts';
import { checkSetting } from './limits.ts';
import { Slip, type Declaration, type Expectation, type Trigger, type ScheduledFault } from './script.ts';
import { tokenize, type Token } from './tokens.ts';

export type Sentence =
  | { cast: Omit<Declaration, 'line'>; on?: LockHost }
  | { setting: Settings }
  | { planned: Omit<ScheduledFault, 'line'> }
  | { expected: Omit<Expectation, 'line'> };

/** A sentence, or one clause of it, that fits no form. `explained` finds what was meant; a page loads that only for a text with mistakes. */
export class Unread extends Slip {
  readonly sentence: { line: string; all: readonly Token[]; when: Trigger | undefined; names: readonly string[] };
  readonly clause: readonly Token[] | undefined;
  constructor(sentence: Unread['sentence'], clause?: readonly Token[]) {
    super(`“${sentence.line}” isn’t understood`);
    this.sentence = sentence;
    this.clause = clause;
  }
}

export const verbs = [...new Set(actionForms.map(({ pattern: says }) => says.split(' ')[0]!))];

/**
 * Reads one sentence.
 *
 * @param names of those who take part, for what is said of an error.
 * @param faultMs when the last fault of the text begins, if it has a time.
 * @throws {Slip} with the sentence that would be right.
 */
export function readLine(line: string, names: readonly string[], faultMs?: number): Sentence {
  const all = tokenize(line);
  const { on, rest } = findHost(all);
  if (!on) return sentenceOf(line, all, names, faultMs);
  if (rest.length === 0) return { setting: { on } };
  const said = sentenceOf(line, rest, names, faultMs);
  if ('cast' in said) return { ...said, on };
  const own = all.filter((token) => !rest.includes(token));
  throw ownSentence(line, own, `on ${on}`);
}

function sentenceOf(line: string, tokens: readonly Token[], names: readonly string[], faultMs?: number): Sentence {
  const colon = tokens.findIndex(({ text }) => text === ':');
  if (colon === -1 && isVerb(tokens[0]?.text ?? '', 'expect'))
    return { expected: readExpected(line, tokens, names, faultMs) };
  const other = namedOtherwise(line, tokens);
  if (other) throw other;
  const when = colon === -1 ? undefined : momentOf(line, tokens.slice(0, colon), names);
  const what = tokens.slice(colon + 1);
  if (what.length === 0) throw new Slip('What happens then?', `${line.trim()} pause ${names[0] ?? 'ana'} for 20 s`);
  const strike = firstOf(strikeForms, what);
  if (strike) return { planned: { text: line.trim(), when: when ?? { atMs: 200 }, fault: strike } };
  const setting = when ? undefined : firstOf(settingForms, what);
  if (setting) {
    checkSetting(setting);
    return { setting };
  }
  return castOf(line, what, when, names);
}

function firstOf<Said>(forms: readonly Form<Said>[], tokens: readonly Token[]): Said | undefined {
  for (const form of forms) {
    const found = matchForm(form, tokens);
    if (found) return found.said;
  }
  return undefined;
}

/** `2 s`, `when ana holds the lock`, `1 s after ana holds the lock`. */
function momentOf(line: string, tokens: readonly Token[], names: readonly string[]): Trigger {
  const [first, second, ...rest] = withoutArticles(tokens);
  if (first?.kind === 'time' && !second) return { atMs: first.value };
  if (first?.text === 'when' && second) return { after: happeningOf(line, [second, ...rest], names), byMs: 0 };
  if (first?.kind === 'time' && second?.text === 'after')
    return { after: happeningOf(line, rest, names), byMs: first.value };
  const time = tokens.find(({ kind }) => kind === 'time');
  const number = tokens.find(({ kind }) => kind === 'number');
  const said = time?.text ?? (number ? `${number.text} s` : `when ${names[0] ?? 'ana'} holds the lock`);
  const why = number && !time ? `${number.text} what? A time has a unit` : `“${cut(line, tokens)}” is no time`;
  throw new Slip(why, replaceTokens(line, tokens, said));
}

/** Somebody, and what happens to them. */
export function happeningOf(line: string, tokens: readonly Token[], names: readonly string[]): ScriptEvent {
  const [who, ...words] = withoutArticles(tokens);
  const isAgain = words.at(-1)?.text === 'again';
  const does = isAgain ? words.slice(0, -1) : words;
  const found = who?.kind === 'word' ? firstOf(eventForms, does) : undefined;
  if (found) return { who: who!.text, ...found, ...(isAgain && { isAgain }) };
  if (tokens.length === 0) throw new Slip('After what?', undefined);
  const name = names.includes(who?.text ?? '') ? who!.text : (meant(who?.text ?? '', names) ?? names[0] ?? 'ana');
  const { text, score } = nearest(eventForms, does, names);
  const why = `“${cut(line, tokens)}” is nothing that happens`;
  throw new Slip(why, text === undefined || score <= 0 ? undefined : replaceTokens(line, tokens, `${name} ${text}`));
}

/** `ana and bo take /lock, work 5 s and write the report`. */
function castOf(line: string, all: readonly Token[], when: Trigger | undefined, names: readonly string[]): Sentence {
  const tokens = withoutArticles(all);
  const { subjects, isCrowd, at } = subjectsOf(tokens);
  const verb = tokens[at];
  if (
    subjects.length === 0 ||
    subjects[0] === 'nobody' ||
    !verb ||
    !verbs.some((candidate) => isVerb(verb.text, candidate))
  )
    throw new Unread({ line, all, when, names });
  if (when && !('atMs' in when)) throw new Slip('Somebody begins at a time, not at an event', undefined);
  const clauses = clausesOf(tokens.slice(at));
  const actions = clauses.map((clause): Action => {
    const action = firstOf(actionForms, clause);
    if (action) return action;
    throw new Unread({ line, all, when, names }, clause);
  });
  return { cast: { names: subjects, isCrowd, ...(when && { atMs: when.atMs }), actions } };
}

/** Something was said within another sentence. */
export function ownSentence(line: string, clause: readonly Token[], text: string): Slip {
  const rest = replaceTokens(line, clause, '')
    .replace(/(,|\band\b)\s*(?=,|$)/g, '')
    .trim();
  return new Slip(`“${cut(line, clause)}” is a sentence of its own`, `${rest}. ${text}`);
}

/** Names, `20 workers` or a path, and where the verb is. */
export function subjectsOf(tokens: readonly Token[]): { subjects: string[]; isCrowd: boolean; at: number } {
  const [first, second] = tokens;
  if (first?.kind === 'path') return { subjects: [first.text], isCrowd: false, at: 1 };
  if (first?.kind === 'number' && second?.kind === 'word' && (first.value === 1 || second.text.endsWith('s'))) {
    const one = second.text.replace(/s$/, '');
    const subjects = Array.from({ length: Math.min(first.value, 1000) }, (_, at) => `${one}-${at + 1}`);
    return { subjects, isCrowd: true, at: 2 };
  }
  const subjects: string[] = [];
  let at = 0;
  while (tokens[at]?.kind === 'word') {
    subjects.push(tokens[at]!.text);
    at++;
    const between = at;
    while (tokens[at] && [',', 'and'].includes(tokens[at]!.text)) at++;
    if (at === between) break;
  }
  return { subjects, isCrowd: false, at };
}

export function clausesOf(tokens: readonly Token[]): Token[][] {
  const clauses: Token[][] = [[]];
  for (const token of tokens)
    if (![',', 'and', 'then'].includes(token.text)) clauses.at(-1)!.push(token);
    else if (clauses.at(-1)!.length > 0) clauses.push([]);
  // `takes /customers and then /orders`
  for (const [at, clause] of clauses.entries()) {
    const before = clauses[at - 1];
    if (before?.at(-1)?.kind === 'path' && clause.length === 1 && clause[0]!.kind === 'path')
      clauses[at] = [...before.slice(0, -1), ...clause];
  }
  return clauses.at(-1)!.length === 0 ? clauses.slice(0, -1) : clauses;
}

/** `take /lock` → `takes /lock`. */
export function third(text: string): string {
  const [verb = '', ...rest] = text.split(' ');
  const one = verb === 'try' ? 'tries' : /s$/.test(verb) ? verb : `${verb}s`;
  return [one, ...rest].join(' ');
}

/** @returns what stands in the line from the first of these tokens to the last. */
export function cut(line: string, tokens: readonly Token[]): string {
  return line.slice(tokens[0]?.from, tokens.at(-1)?.to);
}

/** @returns the line with something else in their place. */
export function replaceTokens(line: string, tokens: readonly Token[], text: string): string {
  return (line.slice(0, tokens[0]?.from) + text + line.slice(tokens.at(-1)?.to)).trim();
}

/** `kill 2 servers for 20 s`, `breaker: failure rate 50 %, wait 10 s`. */
export function namedOtherwise(line: string, tokens: readonly Token[]): Slip | undefined {
  const servers = tokens.findIndex(({ kind }, at) => kind === 'number' && tokens.slice(at + 1, at + 3).some(isServers));
  if (servers > 0) {
    const last = tokens.findIndex((token, at) => at > servers && isServers(token));
    const names = Array.from({ length: Math.min(5, tokens[servers]!.value) }, (_, at) => `server-${at + 1}`);
    return new Slip(
      `Servers have names: ${tokens[servers]!.value} of them are ${names.join(' and ')}`,
      replaceTokens(line, tokens.slice(servers, last + 1), names.join(' and ')),
    );
  }
  const [share, time] = [tokens.find(({ kind }) => kind === 'share'), tokens.find(({ kind }) => kind === 'time')];
  if (!share || !/^(the )?breaker\s*:/i.test(line)) return undefined;
  const says = 'A breaker opens at a share of at least so many calls, for some time';
  return new Slip(says, `the breaker opens at ${share.text} of at least 20 calls in 60 s for ${time?.text ?? '30 s'}`);
}

const isServers = ({ text }: Token) => text === 'servers';
