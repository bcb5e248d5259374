import { serverNames } from '../../scenario/faults.ts';
import { actionForms, type Action, isActionVerb } from './actions.ts';
import { ParseError, syntaxError } from './diagnostic.ts';
import { parseEvent } from './events.ts';
import { faultForms } from './faults.ts';
import { isVerb, matchAny, withoutArticles } from './form.ts';
import { parseExpectation } from './parse-expectation.ts';
import type { Declaration, Expectation, Trigger, ScheduledFault } from './script.ts';
import { findHost, type LockHost } from './services.ts';
import { checkSetting, settingForms, type Settings } from './settings.ts';
import { replaceTokens, sourceText, tokenize, type Token } from './tokens.ts';

export type Sentence =
  | { declaration: Omit<Declaration, 'line'>; on?: LockHost }
  | { setting: Settings }
  | { scheduled: Omit<ScheduledFault, 'line'> }
  | { expectation: Omit<Expectation, 'line'> };

export interface UnmatchedSentence {
  line: string;
  /** The tokens after the trigger. */
  tokens: readonly Token[];
  when: Trigger | undefined;
  names: readonly string[];
}

/** A sentence, or one clause of it, matches no form. The search for the nearest form is left to suggest/, which pages load later. */
export class NoMatchError extends ParseError {
  readonly sentence: UnmatchedSentence;
  readonly clause: readonly Token[] | undefined;
  constructor(sentence: UnmatchedSentence, clause?: readonly Token[]) {
    super('not-understood', `“${sentence.line}” isn’t understood`);
    this.sentence = sentence;
    this.clause = clause;
  }
}

/**
 * @param names the participants.
 * @param faultMs when the text's last fault begins, if it has a time. Only suggestions depend on it.
 * @throws {ParseError}
 */
export function parseSentence(line: string, names: readonly string[], faultMs?: number): Sentence {
  const all = tokenize(line);
  const { on, rest } = findHost(all);
  if (!on) return parseTokens(line, all, names, faultMs);
  if (rest.length === 0) return { setting: { on } };
  const sentence = parseTokens(line, rest, names, faultMs);
  if ('declaration' in sentence) return { ...sentence, on };
  const clause = all.filter((token) => !rest.includes(token));
  throw needsOwnSentence(line, clause, `on ${on}`);
}

function parseTokens(line: string, tokens: readonly Token[], names: readonly string[], faultMs?: number): Sentence {
  const colon = tokens.findIndex(({ text }) => text === ':');
  if (colon === -1 && isVerb(tokens[0]?.text ?? '', 'expect'))
    return { expectation: parseExpectation(line, tokens, names, faultMs) };
  rejectServerCount(line, tokens);
  rejectBreakerProperties(line, tokens);
  const when = colon === -1 ? undefined : parseTrigger(line, tokens.slice(0, colon), names);
  const body = tokens.slice(colon + 1);
  if (body.length === 0) throw syntaxError('What happens then?', `${line.trim()} pause ${names[0] ?? 'ana'} for 20 s`);
  const fault = matchAny(faultForms, body);
  if (fault) return { scheduled: { text: line.trim(), when: when ?? { atMs: 200 }, fault } };
  const setting = when ? undefined : matchAny(settingForms, body);
  if (!setting) return { declaration: parseDeclaration({ line, tokens: body, when, names }) };
  checkSetting(setting);
  return { setting };
}

/** `kill 2 servers for 20 s` */
function rejectServerCount(line: string, tokens: readonly Token[]): void {
  const isServers = ({ text }: Token) => text === 'servers';
  const first = tokens.findIndex(({ kind }, at) => kind === 'number' && tokens.slice(at + 1, at + 3).some(isServers));
  if (first <= 0) return;
  const last = tokens.findIndex((token, at) => at > first && isServers(token));
  const count = tokens[first]!.value;
  const names = serverNames(Math.min(5, count)).join(' and ');
  const suggestion = replaceTokens(line, tokens.slice(first, last + 1), names);
  throw syntaxError(`Servers have names: ${count} of them are ${names}`, suggestion);
}

/** `breaker: failure rate 50 %, wait 10 s` */
function rejectBreakerProperties(line: string, tokens: readonly Token[]): void {
  const [share, time] = [tokens.find(({ kind }) => kind === 'share'), tokens.find(({ kind }) => kind === 'time')];
  if (!share || !/^(the )?breaker\s*:/i.test(line)) return;
  const suggestion = `the breaker opens at ${share.text} of at least 20 calls in 60 s for ${time?.text ?? '30 s'}`;
  throw syntaxError('A breaker needs a failure rate, a number of calls and a time to stay open', suggestion);
}

/** `2 s`, `when ana holds the lock`, `1 s after ana holds the lock`. */
function parseTrigger(line: string, tokens: readonly Token[], names: readonly string[]): Trigger {
  const [first, second, ...rest] = withoutArticles(tokens);
  if (first?.kind === 'time' && !second) return { atMs: first.value };
  if (first?.text === 'when' && second) return { after: parseEvent(line, [second, ...rest], names), byMs: 0 };
  if (first?.kind === 'time' && second?.text === 'after')
    return { after: parseEvent(line, rest, names), byMs: first.value };
  const time = tokens.find(({ kind }) => kind === 'time');
  const number = tokens.find(({ kind }) => kind === 'number');
  const trigger = time?.text ?? (number ? `${number.text} s` : `when ${names[0] ?? 'ana'} holds the lock`);
  const message =
    number && !time ? `${number.text} what? A time needs a unit` : `“${sourceText(line, tokens)}” isn’t a time`;
  throw syntaxError(message, replaceTokens(line, tokens, trigger));
}

/** `ana and bo take /lock, work 5 s and write the report`. */
function parseDeclaration(sentence: UnmatchedSentence): Omit<Declaration, 'line'> {
  const { when } = sentence;
  const tokens = withoutArticles(sentence.tokens);
  const { subjects, isCrowd, verbAt } = parseSubjects(tokens);
  const hasVerb = isActionVerb(tokens[verbAt]?.text);
  if (subjects.length === 0 || subjects[0] === 'nobody' || !hasVerb) throw new NoMatchError(sentence);
  if (when && !('atMs' in when)) throw syntaxError('A participant starts at a time, not on an event');
  const actions = splitClauses(tokens.slice(verbAt)).map((clause): Action => {
    const action = matchAny(actionForms, clause);
    if (action) return action;
    throw new NoMatchError(sentence, clause);
  });
  return { names: subjects, isCrowd, ...(when && { atMs: when.atMs }), actions };
}

/** The error for a clause that belongs in a separate sentence, which is `text`. */
export function needsOwnSentence(line: string, clause: readonly Token[], text: string): ParseError {
  const rest = replaceTokens(line, clause, '')
    .replace(/(,|\band\b)\s*(?=,|$)/g, '')
    .trim();
  return syntaxError(`“${sourceText(line, clause)}” needs its own sentence`, `${rest}. ${text}`);
}

/** A list of names, `20 workers` or a path. */
export function parseSubjects(tokens: readonly Token[]): { subjects: string[]; isCrowd: boolean; verbAt: number } {
  const [first, second] = tokens;
  if (first?.kind === 'path') return { subjects: [first.text], isCrowd: false, verbAt: 1 };
  if (first?.kind === 'number' && second?.kind === 'word' && (first.value === 1 || second.text.endsWith('s'))) {
    const singular = second.text.replace(/s$/, '');
    const subjects = Array.from({ length: Math.min(first.value, 1000) }, (_, at) => `${singular}-${at + 1}`);
    return { subjects, isCrowd: true, verbAt: 2 };
  }
  const subjects: string[] = [];
  let at = 0;
  while (tokens[at]?.kind === 'word') {
    subjects.push(tokens[at]!.text);
    const afterName = ++at;
    while (tokens[at] && [',', 'and'].includes(tokens[at]!.text)) at++;
    if (at === afterName) break;
  }
  return { subjects, isCrowd: false, verbAt: at };
}

export function splitClauses(tokens: readonly Token[]): Token[][] {
  const clauses: Token[][] = [[]];
  for (const token of tokens)
    if (![',', 'and', 'then'].includes(token.text)) clauses.at(-1)!.push(token);
    else if (clauses.at(-1)!.length > 0) clauses.push([]);
  // In `takes /customers and then /orders`, the second clause borrows the verb of the first.
  for (const [at, clause] of clauses.entries()) {
    const before = clauses[at - 1];
    if (before?.at(-1)?.kind === 'path' && clause.length === 1 && clause[0]!.kind === 'path')
      clauses[at] = [...before.slice(0, -1), ...clause];
  }
  return clauses.at(-1)!.length === 0 ? clauses.slice(0, -1) : clauses;
}
