import { actionForms } from '../parse/actions.ts';
import { isVerb, matchForm, withoutArticles } from '../parse/form.ts';
import { meant, nearest } from '../parse/nearest.ts';
import { cut, ownSentence, replaceTokens, third, clausesOf, subjectsOf, Unread, verbs } from '../parse/parse-line.ts';
import { Slip } from '../parse/script.ts';
import type { Token } from '../parse/tokens.ts';
import { settingForms } from '../parse/settings.ts';
import { commonStrikeForms } from '../parse/faults.ts';

/** @returns the slip, with the sentence that was probably meant. */
export function explained(slip: Slip): Slip {
  if (!(slip instanceof Unread)) return slip;
  return slip.clause ? unknownAction(slip.sentence, slip.clause) : unknown(slip.sentence);
}

function unknownAction({ line, all, when, names }: Unread['sentence'], clause: readonly Token[]): Slip {
  const slip = [missingComma, longName, retriesTypo, noPath, otherSubject]
    .map((find) => find(line, clause))
    .find((slip) => slip !== undefined);
  if (slip) return slip;
  const { subjects, isCrowd } = subjectsOf(withoutArticles(all));
  const isOne = subjects.length === 1 && !isCrowd;
  if (clause.length === 1 && clause[0]!.kind === 'path')
    return new Slip(
      `What about ${clause[0]!.text}?`,
      replaceTokens(line, clause, `${isOne ? 'takes' : 'take'} ${clause[0]!.text}`),
    );
  const near = nearest(actionForms, clause, names);
  const struck = nearest(commonStrikeForms, all, names);
  const setting = nearest(settingForms, clause, names);
  if (!when && setting.text && setting.score > near.score + 0.5) return ownSentence(line, clause, setting.text);
  if (when && struck.text && struck.score > near.score)
    return new Slip(`“${cut(line, all)}” isn’t understood`, replaceTokens(line, all, struck.text));
  const said = cut(line, when ? all : clause);
  if (near.text === undefined) return new Slip(`“${cut(line, all)}” isn’t understood`);
  return new Slip(`“${said}” isn’t understood`, replaceTokens(line, clause, isOne ? third(near.text) : near.text));
}

/** A line that begins like no sentence. */
function unknown({ line, all, when, names }: Unread['sentence']): Slip {
  const tokens = withoutArticles(all);
  const verb = tokens.findIndex(({ text }, at) => at > 0 && verbs.some((verb) => isVerb(text, verb)));
  const name = tokens.slice(0, verb);
  const common = when ? undefined : commonSlip(line, all);
  if (common) return common;
  if (verb > 1 && verb < 4 && !when && name.every(({ kind }) => kind === 'word')) {
    const joined = name.map(({ text }) => text).join('-');
    return new Slip(`A name is one word: ${joined}`, replaceTokens(line, name, joined));
  }
  const { subjects, isCrowd, at } = subjectsOf(tokens);
  const [clause = []] = clausesOf(tokens.slice(at));
  const again = retriesTypo(line, clause);
  if (again) return again;
  const does = nearest(actionForms, clause, names);
  const text = does.text && (subjects.length > 1 || isCrowd ? does.text : third(does.text));
  const struck = nearest(commonStrikeForms, all, names);
  const others = [
    // Without a time, it would strike before anybody has begun.
    { ...struck, text: struck.text && (when ? struck.text : `2 s: ${struck.text}`), of: all },
    // What is said of somebody is no setting.
    ...(when || isSomebody(subjects[0], names) ? [] : [{ ...nearest(settingForms, all, names), of: all }]),
  ];
  const action = { text, score: subjects.length > 0 && clause.length > 0 ? does.score : -1, of: clause };
  const path = tokens.find(({ kind }) => kind === 'path');
  if (path && does.text?.startsWith('has ')) Object.assign(action, { text: `${path.text} ${does.text}`, of: all });
  const best = [action, ...others].reduce((a, b) => (b.score > a.score ? b : a));
  if (best.score <= 0 || best.text === undefined) return new Slip(`“${cut(line, all)}” isn’t understood`);
  return new Slip(`“${cut(line, when ? all : best.of)}” isn’t understood`, replaceTokens(line, best.of, best.text));
}

const settingWords = settingForms.map(({ pattern: says }) => says.split(' ')[0]!);

/** Whether a line is about one of those who take part, and not about a `sesion timeout`. */
function isSomebody(name: string | undefined, names: readonly string[]): boolean {
  return name !== undefined && names.includes(name) && meant(name, settingWords) === undefined;
}

const toExpect = ['assert', 'assume', 'ensure', 'verify', 'claim', 'check', 'should', 'then', 'test', 'expected'];

/** What is often written, and right but for a mark, a word or its place. */
export function commonSlip(line: string, tokens: readonly Token[]): Slip | undefined {
  const [first, ...rest] = tokens;
  if (!first) return undefined;
  const [, amount, unit = 'ms'] = /^[\w.]*session[._]?timeout[._]?(?:ms)?\s*[=:]\s*(\d+)\s*(ms|s)?$/i.exec(line) ?? [];
  if (amount !== undefined)
    return new Slip('That’s a setting', `session timeout ${unit === 's' ? amount : Number(amount) / 1000} s`);
  const equals = tokens.find(({ text }) => text === '=' || text === ':');
  if (equals && first.kind === 'word')
    return new Slip(`“${equals.text}” isn’t needed`, replaceTokens(line, [equals], ' ').replace(/ +/g, ' '));
  const and = tokens.find(
    ({ text, kind }, at) =>
      at === 1 &&
      (text === '&' ||
        text === '+' ||
        (kind === 'word' && ['an', 'adn', 'nad', 'ad', 'und', 'et', 'y', 'och'].includes(text))),
  );
  if (and) return new Slip(`“${cut(line, [and])}” isn’t understood`, replaceTokens(line, [and], 'and'));
  const isClaim = toExpect.includes(first.text) || meant(first.text, ['expect']) !== undefined;
  if (isClaim && rest.length > 0)
    return new Slip(`“${cut(line, [first])}” isn’t understood`, replaceTokens(line, [first], 'expect'));
  return misplacedTime(line, tokens);
}

/** `2 s pause ana`, `pause ana for 20 s at 2 s`, `after 2 s pause ana`. */
function misplacedTime(line: string, tokens: readonly Token[]): Slip | undefined {
  const at = tokens.findIndex(({ kind }, i) => {
    const before = tokens[i - 1]?.text;
    return kind === 'time' && (i === 0 || before === 'at' || (['after', 'in'].includes(before!) && i === 1));
  });
  const time = tokens[at];
  if (!time) return undefined;
  const [from, to] = [at === 0 ? 0 : at - 1, at + 1];
  const others = [cut(line, tokens.slice(0, from)), cut(line, tokens.slice(to))].filter((_, i) =>
    i === 0 ? from > 0 : to < tokens.length,
  );
  const what = others.join(' ').replace(/^[\s,]+/, '');
  return what === '' ? undefined : new Slip('The time comes first, with a colon', `${time.text}: ${what}`);
}

/** `take /lock work 5 s`: two of what somebody does, and nothing between them. */
export function missingComma(line: string, clause: readonly Token[]): Slip | undefined {
  const isAction = (tokens: readonly Token[]) => actionForms.some((form) => matchForm(form, tokens));
  const at = clause.findIndex(({ kind, text }, i) => {
    return (
      i > 0 &&
      kind === 'word' &&
      actionForms.some(({ pattern: says }) => isVerb(text, says.split(' ')[0]!)) &&
      isAction(clause.slice(0, i))
    );
  });
  const [last, length] = [clause.at(-2), clause.length];
  // `take /lock for 5 s`
  if (at === -1 && last?.text === 'for' && clause.at(-1)!.kind === 'time' && isAction(clause.slice(0, length - 2)))
    return new Slip('What one does comes after a comma', replaceTokens(line, [last], ', work').replace(' , ', ', '));
  if (at === -1) return undefined;
  const [before, after] = [clause.slice(0, at), clause.slice(at)];
  return new Slip('A comma is missing', replaceTokens(line, clause, `${cut(line, before)}, ${cut(line, after)}`));
}

/** `write the orders table`: a name of two words. */
export function longName(line: string, [verb, ...name]: readonly Token[]): Slip | undefined {
  const isName = name.length > 1 && name.length < 4 && name.every(({ kind }) => kind === 'word');
  if (!verb || !isVerb(verb.text, 'write') || !isName) return undefined;
  const [article, ...rest] = name;
  // `teh report`
  if (meant(article!.text, ['the']) !== undefined)
    return new Slip(`“${cut(line, [article!])}” isn’t understood`, replaceTokens(line, name, `the ${cut(line, rest)}`));
  const joined = name.map(({ text }) => text).join('-');
  return new Slip(`A name is one word: ${joined}`, replaceTokens(line, name, joined));
}

/** `retries 3 times`: that is one try, and three more. */
export function retriesTypo(line: string, [verb, count, ...more]: readonly Token[]): Slip | undefined {
  if (!verb || !isVerb(verb.text, 'retry') || count?.kind !== 'number') return undefined;
  const clause = [verb, count, ...more];
  const says = `One try and ${count.value} more are ${count.value + 1} tries`;
  return new Slip(says, replaceTokens(line, clause, `tries ${count.value + 1} times`));
}

/** `take the printer` */
export function noPath(line: string, clause: readonly Token[]): Slip | undefined {
  const [verb, ...more] = clause;
  const isTaken = verb && isVerb(verb.text, 'take') && more.length > 0;
  if (!isTaken || more.some(({ kind }) => kind === 'path' || kind === 'time')) return undefined;
  return new Slip(`“${cut(line, clause)}” isn’t understood: a lock is written as a path, such as /lock`);
}

/** `web calls payments, payments fails 20 % of calls`: who does what changes within the sentence. */
export function otherSubject(line: string, clause: readonly Token[]): Slip | undefined {
  const [who, verb] = clause;
  if (who?.kind !== 'word' || verb?.kind !== 'word' || clause.length < 3) return undefined;
  const does = nearest(actionForms, clause.slice(1), []);
  const isAction = actionForms.some(({ pattern: says }) => isVerb(verb.text, says.split(' ')[0]!));
  return isAction && does.text !== undefined ? ownSentence(line, clause, `${who.text} ${third(does.text)}`) : undefined;
}
