/**
 * A column's paragraphs, whose numbers come from runs. Besides the placeholders of `numbers.ts`, they can have these:
 *
 *     {overstayMs}                                        in the run of the nearest figure above, or else the next one
 *     {overstayMs in #attack}                             in another figure's run
 *     {overstayMs in margin with fault for 4 s}           in a run that is named as in a proof: see `proof.ts`
 *     {overstayMs in #attack: margin with termMs 5 s}     the same, under another figure's settings
 *     {harm of margin}                                    how many of that variant's fifty runs do harm; also `late` and `well`
 */
import type { PickedRun } from '../source/finished/picked-run.ts';
import { type BeatContext, runIn } from './beat-context.ts';
import type { Located } from './column-text.ts';
import { checkLinks } from './links.ts';
import { placeholder } from './numbers.ts';
import { knownName, type Reporter } from './problems.ts';
import { playProofRun, proofRunIn } from './proof.ts';
import { type RemedyScore, scoresIn } from './scores.ts';
import { checkNumbers } from './story-names.ts';

export interface ProseScope {
  /** The figure whose run a plain placeholder quotes. */
  quoted: BeatContext;
  /** @throws {RangeError} for an unknown id. */
  figure: (id: string) => BeatContext;
}

/** What paragraphs need, in a lesson and in a primer. */
export interface ProseServices extends Reporter {
  html: (markdown: string, form: 'blocks' | 'inline') => string;
  /** Fills in one placeholder, as a figure would write it. @throws {RangeError} for an unknown name. */
  quote: (placeholder: string) => string;
}

export function proseHtml(lines: readonly Located[], services: ProseServices): string {
  for (const { text, line } of outsideFences(lines)) {
    const typed = /\b\d[\d.,]*\s?(?:ms|s|(?:milli)?seconds?)\b/.exec(text.replace(/`[^`]*`|\{[^}]*\}/g, ''));
    if (typed) services.report(line, `"${typed[0]}" is typed; quote the time from a run, as in {termMs}`);
  }
  return noteHtml(lines, services);
}

/** The closing note may report times from its sources. */
export function noteHtml(lines: readonly Located[], { html, attempt, quote }: ProseServices): string {
  const running = outsideFences(lines);
  const filled = lines.map((each) =>
    running.includes(each) ? attempt(each.line, '', () => checkLinks(fillProse(each.text, quote))) : each.text,
  );
  return html(filled.join('\n'), 'blocks');
}

function outsideFences(lines: readonly Located[]): Located[] {
  const isFence = ({ text }: Located): boolean => text.startsWith('```');
  return lines.filter((line, at) => !isFence(line) && lines.slice(0, at).filter(isFence).length % 2 === 0);
}

/** Braces in a code span are code. */
function fillProse(text: string, quote: ProseServices['quote']): string {
  return text.replace(/`[^`]*`|\{[^}]*\}/g, (found) =>
    found.startsWith('`') ? found : withSecondsSpelled(quote(found)),
  );
}

/** Fills in placeholders as a figure would write them: `10 s`. @throws {RangeError} for an unknown name. */
export function withQuotes(text: string, scope: ProseScope): string {
  return text.replace(placeholder, (_, rounded: string, written: string) => {
    const [, grade, variant] = /^(harm|late|well) of (\S+)$/.exec(written) ?? [];
    if (variant) return String(scoreOf(variant, scope)[grade as keyof RemedyScore]);
    const [, names, id, named] = /^(.+?)(?: in (?:#([\w-]+)(?:: |$))?(.*))?$/.exec(written)!;
    const context = id ? scope.figure(id) : scope.quoted;
    const { fill, trace } = named ? namedRun(named, context) : runIn(context);
    checkNumbers(`{${names}}`, { ...context, trace });
    return fill(`{${rounded}${names}}`);
  });
}

/** Prose quotes the same few runs many times, and the story's simulator remembers those with the lesson's seed. */
function namedRun(name: string, context: BeatContext): PickedRun {
  const run = proofRunIn(name, context);
  if (run.seed !== context.lesson.seed) return playProofRun(run, context);
  return playProofRun(run, context, ({ variant, knobs, decisions }) =>
    context.services.simulate(variant.id, knobs, decisions),
  );
}

/** @throws {RangeError} if `scores.txt` lacks the variant. */
export function scoreOf(variant: string, { quoted }: ProseScope): RemedyScore {
  const scores = scoresIn(quoted.services.scores ?? '');
  return scores.get(knownName('score', variant, [...scores.keys()]))!;
}

function withSecondsSpelled(amount: string): string {
  return amount.replace(/^([\d.,]+)\ss$/, (_, count: string) => `${count}\u00a0second${count === '1' ? '' : 's'}`);
}
