import { actionForms } from './actions.ts';
import { isVerb, matchForm, withoutArticles } from './form.ts';
import { findHost } from './services.ts';
import { readLine, subjectsOf } from './parse-line.ts';
import { textLimits, normalizedLines, sentencesIn, type Written, tokenize } from './tokens.ts';
import { settingForms, type Settings } from './settings.ts';
import { commonStrikeForms, strikeForms } from './faults.ts';
import { Slip, type Declaration, type Expectation, type ScheduledFault, type Script } from './script.ts';

/** @returns what a text tells that has no mistakes; undefined for any other, which `read` puts right. Most texts are opened, not written. */
export function readPlain(text: string): Script | undefined {
  const lines = normalizedLines(text.slice(0, 2 * textLimits.characters));
  if (text.length > textLimits.characters || lines.length > textLimits.lines) return undefined;
  const sentences = sentencesIn(lines);
  const [script, names] = [nothingTold(), namesIn(sentences)];
  try {
    for (const sentence of sentences) add(script, sentence, names);
    return script;
  } catch (error) {
    if (error instanceof Slip) return undefined;
    throw error;
  }
}

/** A text as far as it has been read. */
interface Telling extends Script {
  declarations: Declaration[];
  faults: ScheduledFault[];
  expects: Expectation[];
}

export const nothingTold = (): Telling => ({ declarations: [], settings: {}, lines: {}, faults: [], expects: [] });

/** Adds what a sentence says. @throws {Slip} with the sentence that would be right. */
export function add(
  script: Telling,
  { line, text, before, after }: Written,
  names: readonly string[],
  faultMs?: number,
): void {
  const { declarations, settings, lines, faults, expects } = script;
  if (text.startsWith('#')) {
    if (script.title === undefined && declarations.length + faults.length + expects.length === 0)
      script.title = text.replace(/^[\s#]+/, '').trim();
    return;
  }
  const said = readLine(text, names, faultMs);
  const on = 'cast' in said ? said.on : 'setting' in said ? said.setting.on : undefined;
  if (on) {
    if ((settings.on ??= on) !== on) throw new Slip(`A text runs on one service, and this one is on ${settings.on}`);
    lines.on ??= line;
  }
  if ('cast' in said) declarations.push({ line, text: `${before}${text}${after && `.${after}`}`, ...said.cast });
  else if ('planned' in said) faults.push({ line, ...said.planned });
  else if ('expected' in said) expects.push({ line, ...said.expected });
  else if (!on) {
    const [key] = Object.keys(said.setting) as (keyof Settings)[];
    if (settings[key!] !== undefined) throw new Slip('That was said before');
    Object.assign(settings, said.setting);
    lines[key!] = line;
  }
}

/** Words that begin other sentences than those about who takes part. */
const otherWords = [...commonStrikeForms, ...settingForms]
  .flatMap(({ pattern: says, synonyms: like }) => [says.split(' ')[0]!, ...like])
  // Many are called that.
  .filter((word) => word !== 'client');

/** What somebody does, in the words of the language and in those of others. */
const verbs = actionForms.flatMap(({ pattern: says, synonyms: like }) => [says.split(' ')[0]!, ...like]);

/** Who takes part, as far as can be told before every line is understood. */
export function namesIn(sentences: readonly Written[]): string[] {
  const found = sentences.flatMap(({ text }) => {
    const tokens = withoutArticles(findHost(tokenize(text)).rest);
    const colon = tokens.findIndex(({ text }) => text === ':');
    const own = tokens.slice(colon + 1);
    const isFault = strikeForms.some((form) => matchForm(form, own));
    const isOther =
      isFault || isWork.test(text) || settingForms.some((form) => matchForm(form, own)) || /^(#|expect)/i.test(text);
    const { subjects, at } = subjectsOf(own);
    if (isOther || !verbs.some((verb) => isVerb(own[at]?.text ?? '', verb)) || otherWords.includes(subjects[0] ?? ''))
      return [];
    // Those who are called or paid take part as well. In `100 calls for 30 s`, nobody is called.
    const called = own.flatMap(({ text }, i) =>
      /^(call|pay)s?$/.test(text) && own[i - 1]?.text !== 'of' && own[i - 1]?.kind !== 'number' && own[i + 1]
        ? [own[i + 1]!.text]
        : [],
    );
    return [...subjects, ...called];
  });
  return [...new Set(found)].filter((name) => !name.startsWith('/') && !isPronoun.test(name));
}

/** `the job runs for 2 min` is about all who do it. */
export const isWork =
  /^(?:the|each|every|its|their|one) (?:jobs?|work|tasks?|runs?|exports?|imports?|backups?) (?:run|take|last|need)s?(?: for)? (\d\S* ?[a-z]*)$/i;

/** Words that stand for somebody, and things that nobody is called. */
const isPronoun =
  /^(and|but|so|then|both|all|they|each|everyone|everybody|it|he|she|we|one|another|nobody|somebody|redis|zookeeper|etcd|kubernetes|heartbeats?|set|what|who|how|when|which|why|can|if)$/;
