/** A fence's picture as a file, with a stamp that says what it shows. */
import { createHash } from 'node:crypto';
import { harmsOf } from '../../authoring/language/judge/harms.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import { type Diagram, statesIn } from '../../pictures/statechart/diagram.ts';
import { checkDesign } from '../docs/check-design.ts';
import { checkFigure, type CheckedFigure } from '../docs/check-figure.ts';
import { machineReader } from '../docs/fence-machine.ts';
import type { Fence } from '../docs/fences.ts';
import { playedDesign, playedFence, type PlayedFence } from './fence-at-line.ts';
import { renderFence } from './render-fence.ts';

/**
 * A picture is stale if its stamp differs. Users commit these files, so the same fence with the same result must get the same
 * stamp in every release, however it is drawn.
 */
export interface PictureStamp {
  /** A hash of the fence, and of the user's machine or design that it names. */
  source: string;
  /** How the run ends, without its times and wording. */
  result: string;
}

export interface FencePicture {
  svg: string;
  stamp: PictureStamp;
}

/** It is an attribute, because optimizers strip comments and metadata. @returns undefined for a file that we didn't write. */
export function stampIn(svg: string): PictureStamp | undefined {
  const [, source, result] = /<svg\b[^>]*\sdata-zootrope-stamp="(\w+) ([^"]*)"/.exec(svg) ?? [];
  return source === undefined || result === undefined ? undefined : { source, result };
}

/** @param fence one that has passed its check. @returns what `zootrope figure` draws of it, with a stamp. */
export async function fencePicture(fence: Fence, page: string, runModules: boolean | undefined): Promise<FencePicture> {
  const { played, result, code = [] } = fence.isDesign ? runDesign(fence, page) : runText(fence, page, runModules);
  const texts = [fence.text, ...code].map((text) => text.trim().replace(/[ \t]+$/gm, ''));
  const parts = [...texts, ...(played.diagram ? partsOf(played.diagram) : [])];
  const source = createHash('sha256').update(parts.join('\n')).digest('hex').slice(0, 16);
  const svg = await renderFence(played, { format: 'svg' });
  return { svg: svg.replace('<svg', `<svg data-zootrope-stamp="${source} ${result}"`), stamp: { source, result } };
}

interface FenceRun {
  played: PlayedFence;
  result: string;
  /** The lines of the design's file, if the fence names one. */
  code?: string[];
}

function runDesign({ text }: Fence, page: string): FenceRun {
  const { sequence, spec, verdict } = checkDesign(text, undefined, { page });
  return {
    played: playedDesign(sequence!, spec),
    result: verdict.status === 'holds' ? 'true' : 'untested',
    // Git may change line endings.
    code: spec.settings.design ? spec.text.trim().split(/\r\n?|\n/) : [],
  };
}

function runText({ text }: Fence, page: string, runModules: boolean | undefined): FenceRun {
  const spec = readFence(text);
  const checked = checkFigure(spec, { readMachine: machineReader(page, { runModules }) });
  return { played: playedFence(spec, checked), result: resultOf(checked) };
}

function resultOf(checked: CheckedFigure): string {
  const { lesson, played, headline } = checked;
  if (lesson) return lesson.isHarmed ? 'harm' : 'safe';
  if (!headline) return 'none';
  // Only a fence that passes is drawn, so it is true, or else an illustration.
  const answer = headline.verdict ? 'true' : headline.lead === undefined ? 'open' : 'untested';
  return `${answer} ${harmsOf(played.run!, played.setup!).length > 0 ? 'harm' : 'safe'}`;
}

/** Leaves out the ids, which are ours. */
function partsOf({ root, arrows }: Diagram): string[] {
  const states = statesIn(root);
  const places = new Map(states.map(({ id }, at) => [id, at]));
  return [
    ...states.map(({ name, kind, details, children }) => [name, kind, children.length, ...details].join()),
    ...arrows.map(({ from, to, labels }) => [places.get(from), places.get(to), ...labels].join()),
  ];
}
