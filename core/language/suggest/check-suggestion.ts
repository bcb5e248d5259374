import { formatList } from '../../text/sentence.ts';
import { actionForms } from '../parse/actions.ts';
import { isVerb, type Form } from '../parse/form.ts';
import { eventForms, counters } from '../parse/events.ts';
import { nearestWord } from '../parse/nearest.ts';
import { rewriteSentence } from './rewrite/rewrite-sentence.ts';
import { type ScriptContext } from './rewrite/context.ts';
import { splitSentences, tokenize, type Token } from '../parse/tokens.ts';
import { settingForms } from '../parse/settings.ts';
import { commonFaultForms } from '../parse/faults.ts';
import type { Diagnostic } from '../parse/diagnostic.ts';

export interface UncheckedDiagnostic extends Diagnostic {
  /** Explanations that were collected on the way to the suggestion. */
  reasons?: readonly string[];
}

/**
 * Every suggestion passes through here. It must keep all that the author wrote, or get a note that says what it leaves out; it may never
 * change a number, a name or the meaning silently.
 *
 * Limitation: a changed number counts as explained if the message or a reason mentions it, so those must keep their numbers when reworded.
 *
 * @param written the line, or the whole text, that the suggestion would replace.
 * @returns the diagnostic with its notes, or without its suggestion.
 */
export function checkSuggestion(diagnostic: UncheckedDiagnostic, written: string, context: ScriptContext): Diagnostic {
  const { line, code, message, suggestion, replacesText, reasons = [], notes = [] } = diagnostic;
  if (suggestion === undefined) return { line, code, message };
  const { lost, added } = valuesChanged(
    tokensIn(replacesText ? written.replace(timestampsAndAddresses, '') : written),
    tokensIn(suggestion),
  );
  const relevant = [message, ...reasons].filter((reason) =>
    [...lost, ...added].some((token) => mentions(reason, token)),
  );
  const isUnexplained = (token: Token) => !relevant.some((reason) => mentions(reason, token));
  const unexplained = { lost: lost.filter(isUnexplained), added: added.filter(isUnexplained) };
  const explain = replacesText ? notesOnText : notesOnLine;
  const changes = suggestion === '' ? [] : explain(unexplained, written, suggestion, context);
  if (!changes) return { line, code, message };
  const all = [...new Set([...notes, ...relevant, ...changes])];
  return {
    line,
    code,
    message,
    suggestion,
    ...(replacesText && { replacesText }),
    ...(all.length > 0 && { notes: all }),
  };
}

interface Changed {
  lost: readonly Token[];
  added: readonly Token[];
}

/** @returns undefined if the suggestion says something else than the line. */
function notesOnLine({ lost, added }: Changed, written: string, suggestion: string, context: ScriptContext) {
  const [original, suggested] = [rewrittenTokens(written, context), tokensIn(suggestion)];
  const names = namesChanged(original, suggested, context);
  if (lost.length > 0 || names.lost.length > 0 || isUngrounded(original, suggested)) return undefined;
  const words = wordsLost(original, suggested, context);
  const examples = [...names.added, ...added.map(({ text }) => text)];
  // One lost word is tolerated, but not in an expectation or a fault, and not if a sample value may have taken its place.
  const isExact = /^expect\b|:/i.test(suggestion) || examples.length > 0 || words.length > 1;
  if (words.length > 0 && (isExact || words.some((word) => word.startsWith('/') || significantWords.test(word))))
    return undefined;
  return [
    ...(words.length > 0 ? [`This leaves out “${words.join(' ')}”`] : []),
    ...(isInSeconds(tokensIn(written), suggested) ? ['A number without a unit is in seconds'] : []),
    ...exampleNote(examples),
  ];
}

/** `kill bo at 2` → `2 s: kill bo`. If the unit is the only change, it needs no note. */
function isInSeconds(written: readonly Token[], suggested: readonly Token[]): boolean {
  const isOnlyUnit =
    written.length === suggested.length &&
    suggested.every(({ text }, at) => [text, text.replace(/ s$/, '')].includes(written[at]!.text));
  if (isOnlyUnit) return false;
  const timesIn = (tokens: readonly Token[], ms: number) =>
    tokens.filter(({ kind, value }) => kind === 'time' && value === ms).length;
  return written.some(
    ({ kind, value }) => kind === 'number' && timesIn(suggested, 1000 * value) > timesIn(written, 1000 * value),
  );
}

/** A replacement for a whole text may leave out a lot, but not the longest time: that is what the story is about. */
function notesOnText({ lost, added }: Changed, written: string): string[] | undefined {
  const times = tokensIn(written.replace(timestampsAndAddresses, '')).flatMap(({ kind, value }) =>
    kind === 'time' ? [value] : [],
  );
  const longestMs = Math.max(0, ...times);
  if (lost.some(({ kind, value }) => kind === 'time' && value === longestMs)) return undefined;
  return [
    ...(lost.length > 0 ? [`This leaves out ${formatList(lost.map(({ text }) => text))}`] : []),
    ...exampleNote(added.map(({ text }) => text)),
  ];
}

function exampleNote(examples: readonly string[]): string[] {
  if (examples.length === 0) return [];
  return [`${formatList(examples)} ${examples.length > 1 ? 'are examples' : 'is an example'}`];
}

/** Numbers that mean nothing for a run. */
const timestampsAndAddresses =
  /\b\d{1,2}:\d\d(?::\d\d(?:[.,]\d{3,})?)?\b|(?<=\w):\d{4,5}\b|\b\d{4}-\d\d-\d\d\b|\b\d+(?:\.\d+){3}(?::\d+)?\b|\blocalhost:\d+\b/g;

const tokensIn = (text: string) => text.split('\n').flatMap((line) => (line.startsWith('#') ? [] : tokenize(line)));

/** Rewrite rules keep the meaning, so a suggestion is compared with the rewritten line. */
function rewrittenTokens(written: string, context: ScriptContext): Token[] {
  const found = splitSentences(written.split('\n')).map(({ text }) => rewriteSentence(text, context)?.text ?? text);
  return found.flatMap(tokenize);
}

/** Quoting the author's input doesn't count as a mention. */
function mentions(reason: string, { kind, text, value }: Token): boolean {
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

function valuesChanged(written: readonly Token[], suggested: readonly Token[]): Changed {
  // `node 2` is server-2
  const isPresent = (token: Token, to: readonly Token[]) =>
    to.some((other) => isSame(token, other) || (token.kind === 'number' && other.text.endsWith(`-${token.text}`)));
  const missing = (from: readonly Token[], to: readonly Token[]) =>
    from.filter(
      (token, at) => isNumber(token) && !isPresent(token, to) && from.findIndex((other) => isSame(token, other)) === at,
    );
  return { lost: missing(written, suggested), added: missing(suggested, written) };
}

/** A name that is nearly the same counts as a corrected typo. */
function namesChanged(written: readonly Token[], suggested: readonly Token[], { names, services }: ScriptContext) {
  const isName = (text: string) => names.includes(text) || services.includes(text) || /^server-\d$/.test(text);
  const missing = (from: readonly Token[], to: readonly Token[]) => {
    const mentioned = [...new Set(from.map(({ text }) => text))].filter(isName);
    return mentioned.filter((name) => !to.some(({ text }) => nearestWord(text, [name]) !== undefined));
  };
  return { lost: missing(written, suggested), added: missing(suggested, written) };
}

/** Dropping one of these changes the meaning. */
const significantWords =
  /^(not|no|never|without|unless|if|only|again|until|both|all|each|every|except|but|isn't|doesn't|don't|can't|won't|first|last|or|while|shared|exclusive|\w{3,}ing)$/;

/** Dropping one of these doesn't. */
const fillerWords = new Set(
  `the a an its their his her our my this that these those it they he she we i you and then also so just please pls for to of in on at is are was were
  be been has have had do does did would will should must can could may might as with from by when after suddenly really actually long big hits gets goes time
  times process there which who second seconds total about roughly around approx one some any per own let lets say says pause's
  service system data simply directly together itself themselves`.split(/\s+/),
);

/** The author's words for which the suggestion has neither the word nor a synonym. */
function wordsLost(written: readonly Token[], suggested: readonly Token[], { names }: ScriptContext): string[] {
  const present = suggested.map(({ text }) => text);
  const parts = present.flatMap((word) => word.split(/[-/:_]/));
  const synonyms = formsIn(present).flatMap((form) => form.synonyms);
  // `pauseana`
  const joined = present.join('');
  return written.flatMap(({ kind, text }, at) => {
    // `20 ss`
    if (written[at - 1]?.kind === 'number' && /^[sm]\w{0,2}$/.test(text)) return [];
    if (kind === 'path') return nearestWord(text, present) === undefined ? [text] : [];
    if (kind !== 'word' || fillerWords.has(text) || names.includes(text)) return [];
    const isPresent =
      [...present, ...parts, ...synonyms].some((word) => isAlike(text, word)) ||
      (text.length > 5 && joined.includes(text));
    return isPresent || nearestWord(text, present) !== undefined ? [] : [text];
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
  synonyms: readonly string[];
}

const meaningOf = ({ pattern, synonyms }: Form<unknown>): Meaning => ({
  words: pattern.split(' ').filter((part) => !part.startsWith('{') && part !== 'is' && part !== 'it'),
  synonyms,
});

const meanings: readonly Meaning[] = [
  ...[...actionForms, ...commonFaultForms, ...settingForms, ...eventForms].map(meaningOf),
  ...counters.map(({ singular, synonyms }) => ({
    words: singular.split(' ').filter((word) => word !== 'the'),
    synonyms,
  })),
];

/** The forms whose keywords all occur among the words. */
function formsIn(words: readonly string[]): Meaning[] {
  return meanings.filter((meaning) => meaning.words.every((word) => words.some((other) => isVerb(other, word))));
}

/** Whether the suggestion has a keyword that nothing in the author's line hints at. */
function isUngrounded(written: readonly Token[], suggested: readonly Token[]): boolean {
  const words = written.map(({ text }) => text);
  const present = suggested.map(({ text }) => text);
  const resembles = (word: string, candidate: string) =>
    isAlike(word, candidate) ||
    nearestWord(word, [candidate]) !== undefined ||
    (candidate.length > 3 && word.startsWith(candidate));
  const isGrounded = ({ words: own, synonyms }: Meaning) =>
    words.some((word) => [...own, ...synonyms].some((candidate) => resembles(word, candidate)));
  const found = formsIn(present);
  return present.some((word) => {
    const about = found.filter((meaning) => meaning.words.some((own) => isVerb(word, own)));
    return about.length > 0 && !about.some(isGrounded);
  });
}
