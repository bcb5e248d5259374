/** Compares pictures with the hashes and the SVG files in `pinned/`. `npm run pictures` accepts changes. */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'vitest';
import { type Element, markupOf } from '../../core/pictures/shapes/svg.ts';

export interface PinnedPicture {
  /** All that the picture shows and says, as plain data. */
  content: unknown;
  /** Called only for a changed picture, since styling costs more than drawing. */
  svg: () => Element;
}

/** The pictures of one run, under a name that is unique in its group. */
export type PictureSeries = [name: string, pictures: PinnedPicture[]];

const root = join(import.meta.dirname, '../..');
const changedFolder = 'test-results/pictures';

/** A group's file has a line for each series, with a hash for each picture. */
export async function expectPinnedHashes(group: string, series: Iterable<PictureSeries>): Promise<void> {
  const file = pinnedFile(`${group}.txt`);
  const pinned = readHashes(file);
  const folder = `${changedFolder}/${group}`;
  rmSync(join(root, folder), { recursive: true, force: true });
  const lines: string[] = [];
  for (const [name, pictures] of series) {
    const hashes = pictures.map(({ content }) => hashOf(content));
    lines.push(`${name}\t${hashes.join(' ')}\n`);
    for (const [index, { svg }] of pictures.entries())
      if (hashes[index] !== pinned.get(name)?.[index])
        writeChanged(`${folder}/${name.replace(/\W+/g, '-')}-${index + 1}.svg`, svgText(svg()));
  }
  await expect.soft(lines.join(''), adviceFor(folder)).toMatchFileSnapshot(file);
}

/** Pins the picture itself, so that a review can compare the old one with the new one. */
export async function expectPinnedSvg(name: string, { svg }: PinnedPicture): Promise<void> {
  const file = pinnedFile(`${name}.svg`);
  const changed = `${changedFolder}/${name}.svg`;
  const text = svgText(svg());
  if (text === readIfPresent(file)) rmSync(join(root, changed), { force: true });
  else writeChanged(changed, text);
  await expect.soft(text, adviceFor(changed)).toMatchFileSnapshot(file);
}

function adviceFor(path: string): string {
  return `Look at ${path}. If the change is intended, run "npm run pictures"`;
}

function pinnedFile(name: string): string {
  return join(import.meta.dirname, 'pinned', name);
}

function readIfPresent(file: string): string {
  return existsSync(file) ? readFileSync(file, 'utf8') : '';
}

function readHashes(file: string): Map<string, string[]> {
  const rows = readIfPresent(file)
    .split('\n')
    .map((line) => line.split('\t'));
  return new Map(rows.map(([name = '', hashes = '']) => [name, hashes.split(' ')]));
}

function hashOf(content: unknown): string {
  return createHash('sha256').update(JSON.stringify(content)).digest('hex').slice(0, 6);
}

/** Each shape has its own line, which keeps diffs small. */
function svgText(svg: Element): string {
  return `${markupOf(svg).replace(/><(?!\/text)/g, '>\n<')}\n`;
}

function writeChanged(path: string, text: string): void {
  const file = join(root, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
}
