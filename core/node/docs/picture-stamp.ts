/** What the picture under a fence shows, and whether that is still true. */
import { createHash } from 'node:crypto';
import { existsSync, lstatSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { harmsOf } from '../../authoring/language/judge/harms.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import { type Diagram, statesIn } from '../../pictures/statechart/diagram.ts';
import { withFileErrors } from '../wire/file-lines.ts';
import { checkDesign, type CheckedDesign } from './check-design.ts';
import { checkFigure, type CheckedFigure } from './check-figure.ts';
import { machineReader } from './fence-machine.ts';
import type { Fence } from './fences.ts';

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

export type StampedRun = { stamp: PictureStamp } & ({ design: CheckedDesign } | { checked: CheckedFigure });

/** @param fence one that has passed its check. @returns the run that its picture shows. */
export function stampedRun({ text, isDesign }: Fence, page: string, runModules: boolean | undefined): StampedRun {
  function stampOf(result: string, code: readonly string[], diagram?: Diagram): PictureStamp {
    const texts = [text, ...code].map((each) => each.trim().replace(/[ \t]+$/gm, ''));
    const parts = [...texts, ...(diagram ? partsOf(diagram) : [])];
    return { source: createHash('sha256').update(parts.join('\n')).digest('hex').slice(0, 16), result };
  }
  if (isDesign) {
    const design = checkDesign(text, undefined, { page });
    const { spec, verdict } = design;
    // Git may change line endings.
    const code = spec.settings.design ? spec.text.trim().split(/\r\n?|\n/) : [];
    return { design, stamp: stampOf(verdict.status === 'holds' ? 'true' : 'untested', code) };
  }
  const checked = checkFigure(readFence(text), { readMachine: machineReader(page, { runModules }) });
  return { checked, stamp: stampOf(resultOf(checked), [], checked.ownMachine?.diagram) };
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

/** A page may be a symbolic link, such as `docs/index.md` to the README. Its pictures are beside the page itself. */
export const pictureFile = (page: string, path: string): string => resolve(dirname(realpathSync(page)), path);

interface SavedPicture {
  svg: string;
  /** Undefined for a file that we didn't write. */
  stamp: PictureStamp | undefined;
}

/** @returns undefined if nothing has that name. */
export function savedAt(file: string): SavedPicture | undefined {
  if (!withFileErrors(file, () => lstatSync(file, { throwIfNoEntry: false }))) return undefined;
  const svg = existsSync(file) && statSync(file).isFile() ? withFileErrors(file, () => readFileSync(file, 'utf8')) : '';
  const [, source, result] = /<svg\b[^>]*\sdata-zootrope-stamp="(\w+) ([^"]*)"/.exec(svg) ?? [];
  return { svg, stamp: source === undefined || result === undefined ? undefined : { source, result } };
}

/** The stamp is an attribute, because optimizers strip comments and metadata. */
export function withStamp(svg: string, { source, result }: PictureStamp): string {
  return svg.replace('<svg', `<svg data-zootrope-stamp="${source} ${result}"`);
}

/** @returns why a picture fails, in the words that follow its name. */
export function pictureFailure(saved: SavedPicture | undefined, due: () => PictureStamp): string | undefined {
  if (!saved) return 'is missing; --draw writes it';
  if (!saved.stamp) return undefined;
  const { source, result } = due();
  if (saved.stamp.source !== source) return 'is out of date; --draw updates it';
  return saved.stamp.result === result ? undefined : 'shows a run with another result; --draw updates it';
}
