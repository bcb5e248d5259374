import { isNote } from '../parse/quotes.ts';
import { withoutArticles } from '../parse/form.ts';
import { parseSubjects } from '../parse/parse-sentence.ts';
import { checkLength } from '../parse/parse-text.ts';
import { tokenize } from '../parse/tokens.ts';
import { busyMoment } from './additions.ts';
import { amountsOf, countersFor, eventsFor, eventText, frequenciesOf, mainClaims, timeBounds } from './claims.ts';
import { groupNames } from './controls.ts';
import { actionsOf } from './declarations.ts';
import { accept, applyEdits, draftOf, replace, tryParse, type TextDraft } from './draft.ts';
import { outlineOf, spanAt, subjectsOf, withRole } from './outline.ts';
import {
  clausesFor,
  clientNames,
  clientPhrases,
  conjugate,
  faultsFor,
  hostPhrases,
  propertiesFor,
  settingSamples,
  spell,
  targetNames,
} from './phrases.ts';
import { linesOfStart, starts } from './starts.ts';
import type { Completion, TextSpan } from './types.ts';

const maxCompletions = 6;

/** @returns ways to go on at the caret. Each makes its sentence valid, whatever is wrong with other lines. */
export function completionsAt(text: string, offset: number): Completion[] {
  if (checkLength(text)) return [];
  const line = /.*$/.exec(text.slice(0, offset))![0];
  if (line.trim().startsWith('#') || isNote(line.trim())) return [];
  const draft = draftOf(text);
  const own = spanAt(draft.sentences, offset) ?? spanAt(draft.sentences, offset - /\s*$/.exec(line)![0].length);
  const sentence = { from: own?.from ?? offset, to: Math.max(offset, own?.to ?? 0) };
  const typed = text.slice(sentence.from, offset);
  // A completion replaces the rest of the word at the caret, or failing that, the rest of its phrase.
  const wordEnd = offset + /^[^\s,:.]*/.exec(text.slice(offset))![0].length;
  const ends = new Set([wordEnd, Math.max(wordEnd, spanAt(own?.phrases ?? [], offset)?.to ?? 0)]);
  const found = new Map<string, Completion>();
  for (const { index } of typed.matchAll(/(?<!\S)(?=\S|$)/g)) {
    const written = typed.slice(index);
    for (const label of continuations(written, phrasesAfter(draft, typed.slice(0, index), typed)))
      for (const to of ends) {
        const edited = complete(draft, sentence, { from: sentence.from + index, to }, label);
        if (!edited) continue;
        if (!found.has(edited.text)) found.set(edited.text, { ...edited, label, written });
        if (found.size === maxCompletions) return [...found.values()];
        break;
      }
  }
  return [...found.values()];
}

/** While no valid line says who takes part, a fault, claim or setting only has to parse. */
function complete(draft: TextDraft, sentence: TextSpan, span: TextSpan, label: string) {
  const { text, sentences, setup } = draft;
  const edits = [replace(span, label)];
  const whole = text.slice(sentence.from, span.from) + label + text.slice(span.to, sentence.to);
  const parsed = tryParse(whole, [...sentences.flatMap(subjectsOf), ...(setup?.names ?? [])]);
  const edited = applyEdits(text, edits);
  if (!parsed || edited.text === text) return undefined;
  if (!setup && !('declaration' in parsed)) return edited;
  return accept(draft, { label, edits, mayDrop: !setup }) && edited;
}

/** The phrases that begin with what is written, those with different next words first. */
function continuations(written: string, phrases: readonly string[]): string[] {
  const seen = new Map<string, number>();
  const ranked = [...new Set(phrases.flatMap((phrase) => continued(written, phrase) ?? []))].map((label) => {
    const next = label.slice(written.length).split(' ')[0]!;
    const rank = seen.get(next) ?? 0;
    seen.set(next, rank + 1);
    return { label, rank };
  });
  return ranked.sort((a, b) => a.rank - b.rank).map(({ label }) => label);
}

/** Words of these kinds stand for each other, so that the author's own numbers, units and paths are kept. */
const wildcards = [/^\d[\d.]*$/, /^(ms|s|min)$/, /^(ms|s|min):$/, /^\/[^,]+$/];

function continued(written: string, phrase: string): string | undefined {
  const [own, words] = [written.toLowerCase().split(/\s+/), phrase.split(' ')];
  const last = own.length - 1;
  if (last >= words.length) return undefined;
  const fits = (word: string, at: number) =>
    word === words[at]!.toLowerCase() || wildcards.some((kind) => kind.test(word) && kind.test(words[at]!));
  if (!own.slice(0, last).every(fits)) return undefined;
  const isPrefix = !/^\d/.test(own[last]!) && words[last]!.toLowerCase().startsWith(own[last]!);
  if (!isPrefix && !fits(own[last]!, last)) return undefined;
  const rest = [isPrefix ? words[last]!.slice(own[last]!.length) : '', ...words.slice(last + 1)].join(' ');
  return rest === '' ? undefined : written + rest;
}

/** @param head the sentence before the phrase. @param typed the sentence up to the caret. */
function phrasesAfter(draft: TextDraft, head: string, typed: string): string[] {
  const named = tokenize(typed).flatMap(({ text }) => (draft.names.includes(text) ? [spell(draft, text)] : []));
  const clients = [...new Set([...named, ...clientNames(draft)])];
  const events = () => eventsFor(draft, clients).map(eventText);
  const faults = () =>
    [...named, ...targetNames(draft)].flatMap((who) => faultsFor(draft, who).map(({ words }) => words));
  const properties = propertiesFor(draft).map(({ words }) => words);
  if (head === '') return /^expect\s/i.test(typed) ? [] : sentencesFor(draft, faults(), properties);
  if (/^expect\s+$/i.test(head)) return claimsFor(draft, clients);
  if (/^expect\s/i.test(head)) return /\s(before|after)\s+$/.test(head) ? events() : timeBounds();
  if (/^(when|\d\S* ?[a-z]+ after)\s+$/i.test(head))
    return events().flatMap((event) => [event, `${event}: ${faults()[0]}`]);
  return /:\s+$/.test(head) ? [...faults(), ...properties] : clausesAfter(draft, head, typed);
}

function sentencesFor(draft: TextDraft, faults: readonly string[], properties: readonly string[]): string[] {
  const when = busyMoment(draft);
  const events = eventsFor(draft, clientNames(draft).slice(0, 1)).slice(0, 1).map(eventText);
  return [
    ...(draft.setup ? [] : starts.map((start) => linesOfStart(start)[0]!)),
    ...faults.map((fault) => `${when}: ${fault}`),
    ...mainClaims(draft).map(({ claim }) => `expect ${claim}`),
    ...properties,
    ...settingSamples.map(({ words }) => words),
    ...hostPhrases,
    ...clientPhrases(draft),
    ...events.flatMap((event) => [`when ${event}: ${faults[0]}`, `1 s after ${event}: ${faults[0]}`]),
    ...faults,
  ];
}

function claimsFor(draft: TextDraft, clients: readonly string[]): string[] {
  const events = eventsFor(draft, [...clients, ...groupNames]);
  return [
    ...mainClaims(draft).map(({ claim }) => claim),
    ...countersFor(draft).flatMap((counter) => [...amountsOf(counter), `at most 3 ${counter.plural}`]),
    ...events.map(eventText),
    ...events.flatMap(frequenciesOf),
  ];
}

/** After the names, a comma or a whole clause. */
function clausesAfter(draft: TextDraft, head: string, typed: string): string[] {
  const tokens = withoutArticles(tokenize(head.replace(/^.*:\s/, '')));
  const { subjects, verbAt } = parseSubjects(tokens);
  const [sentence] = outlineOf(head);
  if (!sentence || subjects.length === 0) return [];
  const isFirst = verbAt === tokens.length;
  if (isFirst ? isKeyword(draft, subjects[0]!) : withRole(sentence, 'action').length === 0) return [];
  const done = actionsOf(sentence);
  const clauses = clausesFor(draft, outlineOf(typed).flatMap(actionsOf).reverse())
    .filter(({ node }) => typed !== head || !done.some(({ does }) => does === node.does))
    .map(({ words }) => words);
  const known = clausesFor(draft, done).map(({ words }) => words);
  const owner = `${spell(draft, subjects[0]!)} `;
  const properties = propertiesFor(draft).flatMap(({ words }) =>
    words.startsWith(owner) ? [words.slice(owner.length)] : [],
  );
  const all = [...properties, ...(typed === head ? [] : known), ...clauses].map((words) =>
    conjugate(words, subjects.length),
  );
  const isJoined = /(,|\sand|\sthen)\s+$/.test(head);
  if (isFirst && isJoined) return clauses.map((words) => `${subjects.includes('bo') ? 'cy' : 'bo'} ${words}`);
  return isFirst || isJoined ? all : all.map((words) => `and ${words}`);
}

/** `pause takes /lock` is valid, but nobody who has typed `pause` means that. */
function isKeyword(draft: TextDraft, word: string): boolean {
  const phrases = [...faultsFor(draft, ''), ...settingSamples].map(({ words }) => words);
  return [...phrases, ...hostPhrases, ...clientPhrases(draft)].some((words) =>
    words.toLowerCase().startsWith(`${word} `),
  );
}
