import { actionForms } from '../parse/actions.ts';
import { isVerb, withoutArticles } from '../parse/form.ts';
import { meant, nearest } from '../parse/nearest.ts';
import { clausesOf, cut, ownSentence, replaceTokens, subjectsOf, third, Unread, verbs } from '../parse/parse-line.ts';
import { settingForms } from '../parse/settings.ts';
import { commonSlip, longName, missingComma, noPath, otherSubject, retriesTypo } from './typos.ts';
import { commonStrikeForms } from '../parse/faults.ts';
import { Slip } from '../parse/script.ts';
import type { Token } from '../parse/tokens.ts';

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
