import { actionForms, isActionVerb } from '../parse/actions.ts';
import { notUnderstood, type ParseError, syntaxError } from '../parse/diagnostic.ts';
import { commonFaultForms } from '../parse/faults.ts';
import { firstWord, inSingular, isVerb, matchAny, withoutArticles } from '../parse/form.ts';
import { nearestForm, nearestWord } from '../parse/nearest.ts';
import {
  needsOwnSentence,
  NoMatchError,
  parseSubjects,
  splitClauses,
  type UnmatchedSentence,
} from '../parse/parse-sentence.ts';
import { settingForms } from '../parse/settings.ts';
import { replaceTokens, sourceText, type Token } from '../parse/tokens.ts';

/** For a sentence that matches no form, looks for a common typo and then for the nearest form. */
export function guessIntent(error: ParseError): ParseError {
  if (!(error instanceof NoMatchError)) return error;
  return error.clause ? guessAction(error.sentence, error.clause) : guessSentence(error.sentence);
}

function guessAction({ line, tokens: all, when, names }: UnmatchedSentence, clause: readonly Token[]): ParseError {
  const error = [missingComma, longName, retriesTypo, missingPath, otherSubject]
    .map((find) => find(line, clause))
    .find((error) => error !== undefined);
  if (error) return error;
  const { subjects, isCrowd } = parseSubjects(withoutArticles(all));
  const isSingular = subjects.length === 1 && !isCrowd;
  const path = clause.length === 1 && clause[0]!.kind === 'path' && clause[0]!.text;
  if (path)
    return syntaxError(`What about ${path}?`, replaceTokens(line, clause, `take${isSingular ? 's' : ''} ${path}`));
  const near = nearestForm(actionForms, clause, names);
  const fault = nearestForm(commonFaultForms, all, names);
  const setting = nearestForm(settingForms, clause, names);
  if (!when && setting.text && setting.score > near.score + 0.5) return needsOwnSentence(line, clause, setting.text);
  if (when && fault.text && fault.score > near.score)
    return notUnderstood(sourceText(line, all), replaceTokens(line, all, fault.text));
  const quoted = sourceText(line, when ? all : clause);
  if (near.text === undefined) return notUnderstood(sourceText(line, all));
  return notUnderstood(quoted, replaceTokens(line, clause, isSingular ? inSingular(near.text) : near.text));
}

/** For a line that doesn't start with names and a verb. */
function guessSentence({ line, tokens: all, when, names }: UnmatchedSentence): ParseError {
  const tokens = withoutArticles(all);
  const verb = tokens.findIndex(({ text }, at) => at > 0 && isActionVerb(text));
  const name = tokens.slice(0, verb);
  const common = when ? undefined : commonTypo(line, all);
  if (common) return common;
  if (verb > 1 && verb < 4 && !when && name.every(({ kind }) => kind === 'word')) return joinName(line, name);
  const { subjects, isCrowd, verbAt } = parseSubjects(tokens);
  const [clause = []] = splitClauses(tokens.slice(verbAt));
  const again = retriesTypo(line, clause);
  if (again) return again;
  const does = nearestForm(actionForms, clause, names);
  const text = does.text && (subjects.length > 1 || isCrowd ? does.text : inSingular(does.text));
  const fault = nearestForm(commonFaultForms, all, names);
  const others = [
    // Without a time, the fault would come before the participants have started.
    { ...fault, text: fault.text && (when ? fault.text : `2 s: ${fault.text}`), of: all },
    // A sentence about a participant is not a setting.
    ...(when || isParticipant(subjects[0], names) ? [] : [{ ...nearestForm(settingForms, all, names), of: all }]),
  ];
  const action = { text, score: subjects.length > 0 && clause.length > 0 ? does.score : -1, of: clause };
  const path = tokens.find(({ kind }) => kind === 'path');
  if (path && does.text?.startsWith('has ')) Object.assign(action, { text: `${path.text} ${does.text}`, of: all });
  const best = [action, ...others].reduce((a, b) => (b.score > a.score ? b : a));
  if (best.score <= 0 || best.text === undefined) return notUnderstood(sourceText(line, all));
  return notUnderstood(sourceText(line, when ? all : best.of), replaceTokens(line, best.of, best.text));
}

const settingWords = settingForms.map(firstWord);

/** `guessNames` takes the misspelt setting in `sesion timeout 5 s` for a name. */
function isParticipant(name: string | undefined, names: readonly string[]): boolean {
  return name !== undefined && names.includes(name) && nearestWord(name, settingWords) === undefined;
}

const expectSynonyms = ['assert', 'assume', 'ensure', 'verify', 'claim', 'check', 'should', 'then', 'test', 'expected'];

/** Sentences that are right except for one mark, one word or the position of the time. */
function commonTypo(line: string, tokens: readonly Token[]): ParseError | undefined {
  const [first, second] = tokens;
  if (!first) return undefined;
  const [, amount, unit = 'ms'] = /^[\w.]*session[._]?timeout[._]?(?:ms)?\s*[=:]\s*(\d+)\s*(ms|s)?$/i.exec(line) ?? [];
  if (amount !== undefined)
    return syntaxError('That’s a setting', `session timeout ${unit === 's' ? amount : Number(amount) / 1000} s`);
  const equals = tokens.find(({ text }) => text === '=' || text === ':');
  if (equals && first.kind === 'word')
    return syntaxError(`“${equals.text}” isn’t needed`, replaceTokens(line, [equals], ' ').replace(/ +/g, ' '));
  if (second && ['&', '+', 'an', 'adn', 'nad', 'ad', 'und', 'et', 'y', 'och'].includes(second.text))
    return misspelt(line, second, 'and');
  const isClaim = expectSynonyms.includes(first.text) || nearestWord(first.text, ['expect']) !== undefined;
  return isClaim && second ? misspelt(line, first, 'expect') : misplacedTime(line, tokens);
}

function misspelt(line: string, token: Token, word: string): ParseError {
  return notUnderstood(sourceText(line, [token]), replaceTokens(line, [token], word));
}

/** `2 s pause ana`, `pause ana for 20 s at 2 s`, `after 2 s pause ana`. */
function misplacedTime(line: string, tokens: readonly Token[]): ParseError | undefined {
  const at = tokens.findIndex(({ kind }, i) => {
    const before = tokens[i - 1]?.text;
    return kind === 'time' && (i === 0 || before === 'at' || (['after', 'in'].includes(before!) && i === 1));
  });
  const time = tokens[at];
  if (!time) return undefined;
  const others = [tokens.slice(0, Math.max(0, at - 1)), tokens.slice(at + 1)].filter((part) => part.length > 0);
  const what = others
    .map((part) => sourceText(line, part))
    .join(' ')
    .replace(/^[\s,]+/, '');
  return what === '' ? undefined : syntaxError('The time comes first, with a colon', `${time.text}: ${what}`);
}

/** `take /lock work 5 s` */
function missingComma(line: string, clause: readonly Token[]): ParseError | undefined {
  const isAction = (tokens: readonly Token[]) => matchAny(actionForms, tokens) !== undefined;
  const at = clause.findIndex(
    ({ kind, text }, i) => i > 0 && kind === 'word' && isActionVerb(text) && isAction(clause.slice(0, i)),
  );
  const last = clause.at(-2);
  // `take /lock for 5 s`
  if (at === -1 && last?.text === 'for' && clause.at(-1)!.kind === 'time' && isAction(clause.slice(0, -2)))
    return syntaxError(
      'Work is a separate action, after a comma',
      replaceTokens(line, [last], ', work').replace(' , ', ', '),
    );
  if (at === -1) return undefined;
  const [before, after] = [sourceText(line, clause.slice(0, at)), sourceText(line, clause.slice(at))];
  return syntaxError('A comma is missing', replaceTokens(line, clause, `${before}, ${after}`));
}

/** `write the orders table`: a name of two words. */
function longName(line: string, [verb, ...name]: readonly Token[]): ParseError | undefined {
  const isName = name.length > 1 && name.length < 4 && name.every(({ kind }) => kind === 'word');
  if (!verb || !isVerb(verb.text, 'write') || !isName) return undefined;
  const [article, ...rest] = name;
  // `teh report`
  if (nearestWord(article!.text, ['the']) !== undefined)
    return notUnderstood(sourceText(line, [article!]), replaceTokens(line, name, `the ${sourceText(line, rest)}`));
  return joinName(line, name);
}

function joinName(line: string, name: readonly Token[]): ParseError {
  const joined = name.map(({ text }) => text).join('-');
  return syntaxError(`A name is one word: ${joined}`, replaceTokens(line, name, joined));
}

/** `retries 3 times`: that is one try, and three more. */
function retriesTypo(line: string, [verb, count, ...more]: readonly Token[]): ParseError | undefined {
  if (!verb || !isVerb(verb.text, 'retry') || count?.kind !== 'number') return undefined;
  const clause = [verb, count, ...more];
  const message = `One try and ${count.value} more are ${count.value + 1} tries`;
  return syntaxError(message, replaceTokens(line, clause, `tries ${count.value + 1} times`));
}

/** `take the printer` */
function missingPath(line: string, clause: readonly Token[]): ParseError | undefined {
  const [verb, ...more] = clause;
  const isTaken = verb && isVerb(verb.text, 'take') && more.length > 0;
  if (!isTaken || more.some(({ kind }) => kind === 'path' || kind === 'time')) return undefined;
  return syntaxError(`“${sourceText(line, clause)}” isn’t understood: a lock is written as a path, such as /lock`);
}

/** `web calls payments, payments fails 20 % of calls`: the subject changes within the sentence. */
function otherSubject(line: string, clause: readonly Token[]): ParseError | undefined {
  const [who, verb] = clause;
  if (who?.kind !== 'word' || verb?.kind !== 'word' || clause.length < 3) return undefined;
  const does = nearestForm(actionForms, clause.slice(1), []);
  if (!isActionVerb(verb.text) || does.text === undefined) return undefined;
  return needsOwnSentence(line, clause, `${who.text} ${inSingular(does.text)}`);
}
