/** Compiles what stands between the beats of a column. `column-text.ts` describes the syntax. */
import { takeOf } from '../source/finished/take.ts';
import { type BeatContext, withoutMarkup } from './beat-context.ts';
import { idsOfBeat } from './beat-ids.ts';
import { type LeadingPart, withClosingQuestions } from './closing-questions.ts';
import { type ColumnPart, columnPartsIn, quotedFigure } from './column-text.ts';
import type { Column, ColumnBlock } from './column.ts';
import { fiftyRunsChartIn } from './fifty-runs-chart.ts';
import { incidentIn } from './incident.ts';
import { type BeatText, idOfChoice, withApostrophes } from './markdown.ts';
import { knownName, type Reporter } from './problems.ts';
import { noteHtml, proseHtml, type ProseScope, type ProseServices, withQuotes } from './prose.ts';

export interface CompiledColumn {
  column: Column;
  description: string;
}

/** What differs between a lesson's column and a primer's. Both functions get the id of the figure that the part quotes. */
interface ColumnServices extends Reporter, Pick<ProseServices, 'html'> {
  quote: (placeholder: string, figure: string) => string;
  /** Compiles an incident, a chart of fifty runs, or a run's code. */
  exhibit: (part: ColumnPart, figure: string) => ColumnBlock;
}

/** @param contexts those of `beats`, whose scripts have been completed. */
export function lessonColumnOf(
  markdown: string,
  beats: readonly BeatText[],
  contexts: readonly BeatContext[],
  { html, ...reporter }: Reporter & Pick<ProseServices, 'html'>,
): CompiledColumn {
  const ids = beats.map(({ id }) => id);
  const figure = (id: string): BeatContext => contexts[ids.indexOf(knownName('figure', id, ids))]!;
  return columnOf(markdown, beats, {
    ...reporter,
    html,
    quote: (text, id) => withQuotes(text, { quoted: figure(id), figure }),
    exhibit({ is, lines }, id) {
      const scope = { quoted: figure(id), figure };
      if (is === 'incident') return { is, ...incidentIn(lines, scope) };
      if (is === 'fifty-runs') return { is, ...fiftyRunsChartIn(lines, scope) };
      return { is: 'code', lines: programIn(lines[0]!.text, scope) };
    },
  });
}

export function columnOf(markdown: string, beats: readonly BeatText[], services: ColumnServices): CompiledColumn {
  const parts = withClosingQuestions(columnPartsIn(withApostrophes(markdown)));
  const idOf = (part: ColumnPart | undefined): string =>
    beats.find(({ line }) => line === part?.lines[0]!.line)?.id ?? '';
  const taken = new Set(beats.flatMap(idsOfBeat));
  const blocks = parts.flatMap((part) =>
    services.attempt(part.lines[0]!.line, [], () => {
      const block =
        part.is === 'beat' ? { is: part.is, id: idOf(part) } : blockOf(part, idOf(quotedFigure(parts, part)), services);
      if (block?.is !== 'chapter' && block?.is !== 'aside') return block ?? [];
      if (taken.has(block.id)) throw new RangeError(`a figure or a heading has the id "${block.id}" too; rename one`);
      taken.add(block.id);
      return block;
    }),
  );
  const [title, summary] = parts.find(({ is }) => is === 'title')?.lines ?? [];
  if (!summary) services.report(title?.line ?? 1, 'describe the lesson on the line under its title');
  return {
    column: { heading: title?.text.slice('# '.length) ?? '', blocks: withFoldedAsides(blocks) },
    description: withoutMarkup(summary?.text ?? ''),
  };
}

function blockOf(part: LeadingPart, figure: string, services: ColumnServices): ColumnBlock | undefined {
  const { is, lines } = part;
  const heading = lines[0]!.text.replace(/^#+ /, '');
  const id = idOfChoice(heading.replaceAll('’', ''));
  const prose = { ...services, quote: (text: string) => services.quote(text, figure) };
  switch (is) {
    case 'chapter':
      return { is, id, text: heading };
    case 'aside':
      return { is, id, text: heading, blocks: [] };
    case 'prose':
      return { is, html: proseHtml(lines, prose), ...(part.leadsTo && { leadsTo: part.leadsTo }) };
    case 'note':
      return { is, html: noteHtml(lines.slice(1), prose) };
    case 'incident':
    case 'fifty-runs':
    case 'code':
      return services.exhibit(part, figure);
    case 'snippets':
      return { is };
    case 'settings':
    case 'title':
    case 'remark':
    case 'beat':
      return undefined;
  }
}

/** Moves the blocks that follow an aside's heading into it. */
function withFoldedAsides(blocks: readonly ColumnBlock[]): ColumnBlock[] {
  const folded: ColumnBlock[] = [];
  for (const block of blocks) {
    const last = folded.at(-1);
    const isInside = last?.is === 'aside' && !['chapter', 'aside', 'note'].includes(block.is);
    (isInside ? last.blocks : folded).push(block);
  }
  return folded;
}

function programIn(text: string, { figure }: ProseScope): string[] {
  const [, box, id] = /^::: code (?:(\S+) )?\{#(.+)\}$/.exec(text) ?? [];
  if (id === undefined) throw new RangeError('name the figure whose code this is: "::: code BOX {#ID}"');
  const { lesson, script, services } = figure(id);
  const { boxes } = takeOf(lesson, script, script.shown, services.simulate).stage;
  const owner = boxes.find((each) => (box ? each.id === box : each.kind === 'card'));
  const listing = owner && 'listing' in owner ? owner.listing : undefined;
  const lines = listing?.lines ?? [];
  if (lines.length === 0)
    throw new RangeError(`the figure "${id}" has no code for "${box ?? owner?.id}"; name a box that has some`);
  return lines.map((line) => line.text);
}
