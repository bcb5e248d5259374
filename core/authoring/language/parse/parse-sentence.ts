import { graphemesOf } from '../../../text/graphemes.ts';
import { roundToMicros } from '../../../simulator/scenario/faults.ts';
import { isNote, plainWords } from './quotes.ts';
import { actionForms, type Action, isActionVerb } from './actions.ts';
import { notUnderstood, ParseError, syntaxError } from './diagnostic.ts';
import { parseTriggerEvent } from './events.ts';
import { faultForms, withRoleTokens } from './faults.ts';
import { isVerb, matchAny, withoutArticles } from './form.ts';
import { checkAction, checkTokens, limits, tooManyParticipants, runTooLong } from './limits.ts';
import { parseExpectation, isBound } from './parse-expectation.ts';
import { findPeriod, isTime, type WrittenPeriod } from './period.ts';
import type { Declaration, Expectation, Note, Trigger, ScheduledFault } from './script.ts';
import { findHost, type LockHost } from './services.ts';
import { checkSetting, settingForms, zooCfgSetting, type Settings } from './settings.ts';
import { sourceText, tokenize, type Token } from './tokens.ts';

export type Sentence =
  | { declaration: Omit<Declaration, 'line'>; on?: LockHost }
  | { setting: Settings }
  | { note: Note }
  | { scheduled: Omit<ScheduledFault, 'line'> }
  | { expectation: Omit<Expectation, 'line'> };

/**
 * @param names the participants.
 * @param elapsed gives an instant's distance from the start. Without it, only the sentence's form is checked.
 * @throws {ParseError}
 */
export function parseSentence(line: string, names: readonly string[], elapsed: Elapsed = unknownStart): Sentence {
  if (/^design\s*:\s*\S*\.[cm]?[jt]s\b/i.test(line))
    throw syntaxError('Only a fence in your docs can read a design’s file. Here, choose JavaScript and paste its code');
  if (isNote(line)) return { note: parseNote(line, elapsed) };
  const setting = zooCfgSetting(line);
  if (setting) return { setting };
  const all = withoutClocks(tokenize(line), elapsed);
  checkTokens(all);
  const period = isClaim(all) ? undefined : findPeriod(tokenize(line));
  if (period) return parsePeriod(line, period, names, elapsed);
  const { on, rest } = findHost(all);
  if (!on) return parseTokens(line, all, names);
  if (rest.length === 0) return { setting: { on } };
  const sentence = parseTokens(line, rest, names);
  if ('declaration' in sentence) return { ...sentence, on };
  throw syntaxError(`“on ${on}” needs its own sentence`);
}

type Elapsed = (instant: Token) => number;

const unknownStart: Elapsed = ({ kind, value, asClock }) =>
  kind === 'clock' || (asClock && value > limits.runMs) ? 0 : value;

const isClaim = (tokens: readonly Token[]): boolean => isVerb(tokens[0]?.text ?? '', 'expect');

export const isInstant = (tokens: readonly Token[], at: number): boolean =>
  at > 0 && isClaim(tokens)
    ? isBound(tokens[at - 1]!)
    : tokens[at + 1]?.text === ':' || tokens[at - 1]?.text === 'show';

/** A time of day can stand for an instant, but not for a duration. */
function withoutClocks(tokens: readonly Token[], elapsed: Elapsed): Token[] {
  return tokens.map((token, at) =>
    isTime(token) && isInstant(tokens, at) ? { ...token, kind: 'time', value: elapsed(token) } : token,
  );
}

/** Reads `10 s: kill api until 40 s` as `10 s: kill api for 30 s`. */
function parsePeriod(line: string, period: WrittenPeriod, names: readonly string[], elapsed: Elapsed): Sentence {
  const { from, to, rest } = period;
  // The length is known only once the beginning is parsed. Until then, these stand at the end of the line.
  const [colon, ...length] = tokenize(`${' '.repeat(line.length)}: for 1 s`);
  const tokens = [...(from ? [from, colon!] : []), ...rest, ...length];
  const sentence = parseTokens(line, withoutClocks(tokens, elapsed), names);
  const { when, fault } = 'scheduled' in sentence ? sentence.scheduled : {};
  const { atMs = 0, actions = [] } = 'declaration' in sentence ? sentence.declaration : {};
  const [action, another] = actions;
  const lasting = fault ?? (!another && (action?.does === 'last' || action?.does === 'fail') && action);
  if (!lasting) throw syntaxError('Only a fault, or a service that is slow or fails, lasts until a time');
  if (when && 'after' in when) throw syntaxError('A fault that waits for an event needs a length, as in “for 30 s”');
  if (elapsed === unknownStart) return sentence;
  lasting.forMs = roundToMicros(elapsed(to) - (when?.atMs ?? atMs));
  if (lasting.forMs <= 0) throw new ParseError('limit', 'The end must come after the beginning');
  return sentence;
}

function parseNote(line: string, elapsed: Elapsed): Note {
  const [time, colon] = withoutClocks(tokenize(line).slice(2, 4), elapsed);
  const text = plainWords(line.slice(colon?.to));
  if (time?.kind !== 'time' || colon?.text !== ':' || text === '') throw syntaxError('A note needs a time and a text');
  if (time.value > limits.runMs) throw new ParseError('limit', runTooLong);
  const { length } = graphemesOf(text);
  if (length > limits.noteLength)
    throw new ParseError('limit', `A note has at most ${limits.noteLength} characters, not ${length}`);
  return { atMs: time.value, text };
}

function parseTokens(line: string, tokens: readonly Token[], names: readonly string[]): Sentence {
  const colon = tokens.findIndex(({ text }) => text === ':');
  if (colon === -1 && isClaim(tokens)) return { expectation: parseExpectation(line, tokens, names) };
  const when = colon === -1 ? undefined : parseTrigger(line, tokens.slice(0, colon));
  const body = tokens.slice(colon + 1);
  if (body.length === 0) throw syntaxError('What happens then?');
  const fault = matchAny(faultForms, withRoleTokens(body));
  if (fault) return { scheduled: { text: line.trim(), when: when ?? { atMs: 200 }, fault } };
  const setting = when ? undefined : matchAny(settingForms, body);
  if (!setting) return { declaration: parseDeclaration(line, body, when) };
  checkSetting(setting);
  return { setting };
}

/** `2 s`, `when ana holds the lock`, `1 s after ana holds the lock`. */
function parseTrigger(line: string, tokens: readonly Token[]): Trigger {
  const [first, second, ...rest] = withoutArticles(tokens);
  if (first?.kind === 'time' && !second) return { atMs: first.value };
  if (first?.text === 'when' && second) return { after: parseTriggerEvent(line, [second, ...rest]), byMs: 0 };
  if (first?.kind === 'time' && second?.text === 'after')
    return { after: parseTriggerEvent(line, rest), byMs: first.value };
  if (first?.kind === 'number' && !second) throw syntaxError(`${first.text} what? A time needs a unit`);
  throw notUnderstood(line);
}

/** `ana and bo take /lock, work 5 s and write the report`. */
function parseDeclaration(line: string, all: readonly Token[], when: Trigger | undefined): Omit<Declaration, 'line'> {
  const tokens = withoutArticles(all);
  const { subjects, isCrowd, verbAt } = parseSubjects(tokens);
  const hasVerb = isActionVerb(tokens[verbAt]?.text);
  if (subjects.length === 0 || subjects[0] === 'nobody' || !hasVerb)
    throw notUnderstood(when ? sourceText(line, all) : line);
  const clauses = splitClauses(tokens.slice(verbAt));
  const actions = withBorrowedVerbs(clauses).map((clause): Action => {
    const action = matchAny(actionForms, clause);
    if (action) return action;
    throw notUnderstood(sourceText(line, clause));
  });
  if (when && !('atMs' in when))
    throw syntaxError('Only a fault can wait for an event; this needs a time, as in “3 s:”');
  // A line without a topic may add to the callers of an earlier one.
  const has = (...verbs: Action['does'][]) => actions.some(({ does }) => verbs.includes(does));
  const most = has('take', 'read', 'stand', 'register', 'pay') && !has('call') ? limits.participants : limits.callers;
  if (subjects.length > most) throw new ParseError('limit', tooManyParticipants);
  actions.forEach(checkAction);
  const written = clauses.map((clause) => sourceText(line, clause));
  return { names: subjects, isCrowd, ...(when && { atMs: when.atMs }), actions, clauses: written };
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

function splitClauses(tokens: readonly Token[]): Token[][] {
  const clauses: Token[][] = [[]];
  // In `fails the next call with 429 and Retry-After 2 s`, the header belongs to the status.
  for (const [at, token] of tokens.entries())
    if (![',', 'and', 'then'].includes(token.text) || tokens[at + 1]?.text === 'retry-after')
      clauses.at(-1)!.push(token);
    else if (clauses.at(-1)!.length > 0) clauses.push([]);
  return clauses.at(-1)!.length === 0 ? clauses.slice(0, -1) : clauses;
}

/** In `takes /customers and then /orders`, the second clause borrows the verb of the first. */
function withBorrowedVerbs(clauses: readonly Token[][]): Token[][] {
  const whole: Token[][] = [];
  for (const clause of clauses) {
    const before = whole.at(-1);
    const borrows = before?.at(-1)?.kind === 'path' && clause.length === 1 && clause[0]!.kind === 'path';
    whole.push(borrows ? [...before.slice(0, -1), ...clause] : clause);
  }
  return whole;
}
