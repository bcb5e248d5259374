import { formatList } from '../../text/sentence.ts';
import { actionForms } from '../parse/actions.ts';
import { isVerb, type Form } from '../parse/form.ts';
import { eventForms, counters } from '../parse/events.ts';
import { meant } from '../parse/nearest.ts';
import { inOurWords } from './rewrite/rewrite-sentence.ts';
import { type ScriptContext } from './rewrite/context.ts';
import { sentencesIn, tokenize, type Token } from '../parse/tokens.ts';
import { settingForms } from '../parse/settings.ts';
import { commonStrikeForms } from '../parse/faults.ts';
import type { Diagnostic } from '../parse/script.ts';

/**
 * The gate for all that is offered: an offer keeps everything that was written, or message in words what it leaves out. It never changes a
 * number, a name or the meaning.
 *
 * @param written the line, or the whole text, that the offer would take the place of.
 * @returns the mistake with all that has to be said beside its offer; without the offer if that would be something else.
 */
export function checkSuggestion(diagnostic: Diagnostic, written: string, scene: ScriptContext): Diagnostic {
  const { line, message, suggestion, replacesText: isAll, isAbsent, also = [], note } = diagnostic;
  if (suggestion === undefined) return diagnostic;
  const apart = { line, message, ...(isAbsent && { isAbsent }) };
  const reasons = [message, ...also];
  const numbers = valuesChanged(tokensIn(isAll ? written.replace(elsewhere, '') : written), tokensIn(suggestion));
  const changed = [...numbers.lost, ...numbers.added];
  const telling = reasons.filter((reason) => changed.some((token) => tells(reason, token)));
  const isUntold = (token: Token) => !telling.some((reason) => tells(reason, token));
  const untold = { lost: numbers.lost.filter(isUntold), added: numbers.added.filter(isUntold) };
  const notes =
    suggestion === '' ? [] : isAll ? notesOnAll(written, untold) : notesOnLine(written, suggestion, untold, scene);
  if (!notes) return apart;
  const all = [...new Set([...(note === undefined ? [] : [note]), ...telling, ...notes])];
  return {
    ...apart,
    suggestion,
    ...(isAll && { replacesText: isAll }),
    ...(all.length > 0 && { note: all.join('. ') }),
  };
}

interface Changed {
  lost: readonly Token[];
  added: readonly Token[];
}

/** @returns what has to be said with the offer for a line; nothing if it says something else. */
function notesOnLine(
  written: string,
  suggestion: string,
  { lost, added }: Changed,
  scene: ScriptContext,
): string[] | undefined {
  const [ours, offered] = [ourWords(written, scene), tokensIn(suggestion)];
  const names = namesChanged(ours, offered, scene);
  if (lost.length > 0 || names.lost.length > 0 || isUngrounded(ours, offered)) return undefined;
  const words = wordsLost(ours, offered, scene);
  const examples = [...names.added, ...added.map(({ text }) => text)];
  // A claim or a fault is another with a word less, as all are with two, and an example in the place of something is no example.
  const isExact = /^expect\b|:/i.test(suggestion) || examples.length > 0 || words.length > 1;
  if (words.length > 0 && (isExact || words.some((word) => word.startsWith('/') || isWeighty.test(word))))
    return undefined;
  return [
    ...(words.length > 0 ? [`This leaves out “${words.join(' ')}”`] : []),
    ...(isInSeconds(tokensIn(written), offered) ? ['A number without a unit is in seconds'] : []),
    ...exampleNote(examples),
  ];
}

/** `kill bo at 2`, where `2 s: kill bo` is offered. Where nothing but the unit is new, that shows by itself. */
function isInSeconds(written: readonly Token[], offered: readonly Token[]): boolean {
  const isAlone =
    written.length === offered.length &&
    written.every(
      (token, at) => token.text === offered[at]!.text.replace(/ s$/, '') || token.text === offered[at]!.text,
    );
  if (isAlone) return false;
  const timesIn = (tokens: readonly Token[], ms: number) =>
    tokens.filter(({ kind, value }) => kind === 'time' && value === ms).length;
  return written.some(
    ({ kind, value }) => kind === 'number' && timesIn(offered, 1000 * value) > timesIn(written, 1000 * value),
  );
}

/** The same for a whole text, which may leave out much: but what took longest is what a story is about. */
function notesOnAll(written: string, { lost, added }: Changed): string[] | undefined {
  const times = tokensIn(written.replace(elsewhere, '')).flatMap(({ kind, value }) => (kind === 'time' ? [value] : []));
  const longestMs = Math.max(0, ...times);
  if (lost.some(({ kind, value }) => kind === 'time' && value === longestMs)) return undefined;
  return [
    ...(lost.length > 0 ? [`This leaves out ${formatList(lost.map(({ text }) => text))}`] : []),
    ...exampleNote(added.map(({ text }) => text)),
  ];
}

function exampleNote(examples: readonly string[]): string[] {
  return examples.length === 0
    ? []
    : [`${formatList(examples)} ${examples.length > 1 ? 'are examples' : 'is an example'}`];
}

/** The time of a day, a date and an address say nothing of a run. */
const elsewhere =
  /\b\d{1,2}:\d\d(?::\d\d(?:[.,]\d{3,})?)?\b|(?<=\w):\d{4,5}\b|\b\d{4}-\d\d-\d\d\b|\b\d+(?:\.\d+){3}(?::\d+)?\b|\blocalhost:\d+\b/g;

const tokensIn = (text: string) => text.split('\n').flatMap((line) => (line.startsWith('#') ? [] : tokenize(line)));

/** A line as far as it can be said in the words of the language. */
function ourWords(written: string, scene: ScriptContext): Token[] {
  const said = sentencesIn(written.split('\n')).map(({ text }) => inOurWords(text, scene)?.text ?? text);
  return said.flatMap(tokenize);
}

/** Whether a reason speaks of a number or a name itself: what it only quotes, it doesn't account for. */
function tells(reason: string, { kind, text, value }: Token): boolean {
  return tokenize(reason.replace(/“[^”]*”/g, '')).some(
    (token) => token.text === text || (kind !== 'word' && kind !== 'path' && isSame(token, { kind, value })),
  );
}

const isNumber = ({ kind }: Pick<Token, 'kind'>) => kind === 'time' || kind === 'number' || kind === 'share';

/** `4000` may be 4 s, and `20` is 20 s where a time was forgotten. */
function isSame(a: Pick<Token, 'kind' | 'value'>, b: Pick<Token, 'kind' | 'value'>): boolean {
  if (!isNumber(a) || !isNumber(b)) return false;
  if (a.kind === b.kind) return Math.abs(a.value - b.value) < 1e-9;
  const [plain, withUnit] = a.kind === 'number' ? [a, b] : [b, a];
  if (plain.kind !== 'number') return false;
  return withUnit.kind === 'share'
    ? plain.value === withUnit.value
    : [1, 1000, 60_000].some((ms) => plain.value * ms === withUnit.value);
}

/** Numbers with their units, by value. */
function valuesChanged(written: readonly Token[], offered: readonly Token[]): { lost: Token[]; added: Token[] } {
  // `node 2` is server-2
  const isThere = (token: Token, to: readonly Token[]) =>
    to.some((other) => isSame(token, other) || (token.kind === 'number' && other.text.endsWith(`-${token.text}`)));
  const missing = (from: readonly Token[], to: readonly Token[]) =>
    from.filter(
      (token, at) => isNumber(token) && !isThere(token, to) && from.findIndex((other) => isSame(token, other)) === at,
    );
  return { lost: missing(written, offered), added: missing(offered, written) };
}

/** Who is named. A name that is nearly the same was misspelt. */
function namesChanged(
  written: readonly Token[],
  offered: readonly Token[],
  { names, services }: ScriptContext,
): { lost: string[]; added: string[] } {
  const isName = ({ text }: Token) => names.includes(text) || services.includes(text) || /^server-\d$/.test(text);
  const missing = (from: readonly Token[], to: readonly Token[]) => {
    const there = to.map(({ text }) => text);
    return [
      ...new Set(
        from.flatMap((token) =>
          isName(token) && !there.some((other) => other === token.text || meant(other, [token.text]) !== undefined)
            ? [token.text]
            : [],
        ),
      ),
    ];
  };
  return { lost: missing(written, offered), added: missing(offered, written) };
}

/** Without one of these a sentence says something else. */
const isWeighty =
  /^(not|no|never|without|unless|if|only|again|until|both|all|each|every|except|but|isn't|doesn't|don't|can't|won't|first|last|or|while|shared|exclusive|\w{3,}ing)$/;

/** Words that say nothing by themselves: what is said doesn't change without them. */
const small = new Set(
  `the a an its their his her our my this that these those it they he she we i you and then also so just please pls for to of in on at is are was were
  be been has have had do does did would will should must can could may might as with from by when after suddenly really actually long big hits gets goes time
  times process there which who second seconds total about roughly around approx one some any per own let lets say says pause's
  service system data simply directly together itself themselves`.split(/\s+/),
);

/** What was written and neither stands in the offer, nor means the same as something in it. */
function wordsLost(written: readonly Token[], offered: readonly Token[], { names }: ScriptContext): string[] {
  const there = offered.map(({ text }) => text);
  const parts = there.flatMap((word) => word.split(/[-/:_]/));
  const like = formsIn(there).flatMap((form) => form.like);
  // `pauseana`
  const joined = there.join('');
  return written.flatMap(({ kind, text }, at) => {
    // `20 ss`
    if (written[at - 1]?.kind === 'number' && /^[sm]\w{0,2}$/.test(text)) return [];
    if (kind === 'path')
      return there.some((other) => other === text || meant(text, [other]) !== undefined) ? [] : [text];
    if (kind !== 'word' || small.has(text) || names.includes(text)) return [];
    const isThere =
      [...there, ...parts, ...like].some((word) => isAlike(text, word)) || (text.length > 5 && joined.includes(text));
    return isThere || meant(text, there) !== undefined ? [] : [text];
  });
}

function isAlike(word: string, other: string): boolean {
  const stem = (word: string) => word.replace(/(?:ed|ing|s)$/, '');
  return (
    word === other || isVerb(word, other) || isVerb(other, word) || (word.length > 3 && stem(word) === stem(other))
  );
}

interface Meaning {
  words: readonly string[];
  like: readonly string[];
}

const meaningOf = ({ pattern: says, synonyms: like }: Form<unknown>): Meaning => ({
  words: says.split(' ').filter((part) => !part.startsWith('{') && part !== 'is' && part !== 'it'),
  like,
});

const meanings: readonly Meaning[] = [
  ...[...actionForms, ...commonStrikeForms, ...settingForms, ...eventForms].map(meaningOf),
  ...counters.map(({ singular: one, synonyms: like }) => ({
    words: one.split(' ').filter((word) => word !== 'the'),
    like,
  })),
];

/** What an offer says: all of its words stand in it. */
function formsIn(words: readonly string[]): Meaning[] {
  return meanings.filter((meaning) => meaning.words.every((word) => words.some((other) => isVerb(other, word))));
}

/** Whether an offer speaks of something that nothing in the line leads to. */
function isUngrounded(written: readonly Token[], offered: readonly Token[]): boolean {
  const words = written.map(({ text }) => text);
  const there = offered.map(({ text }) => text);
  const leads = (word: string, candidate: string) =>
    isAlike(word, candidate) ||
    meant(word, [candidate]) !== undefined ||
    (candidate.length > 3 && word.startsWith(candidate));
  const isGrounded = ({ words: own, like }: Meaning) =>
    words.some((word) => [...own, ...like].some((candidate) => leads(word, candidate)));
  const said = formsIn(there);
  return there.some((word) => {
    const about = said.filter((meaning) => meaning.words.some((own) => isVerb(word, own)));
    return about.length > 0 && !about.some(isGrounded);
  });
}
