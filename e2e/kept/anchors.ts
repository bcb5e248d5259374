/** `anchors.json`: by lesson, the numbers in links such as `two-holders-read.html#11`. These pages need no browser. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Probe } from './probe.ts';
import type { Project } from './project.ts';
import type { Observation, Release } from './release.ts';
import { beatOf } from './story-file.ts';

export function anchors(release: Release, { product }: Project): Probe[] {
  const lessons = Object.entries((release.json('anchors.json') ?? {}) as Record<string, number[]>);
  return lessons.map(([lesson, numbers]) => [`anchors of ${lesson}-read.html`, () => follow(product, lesson, numbers)]);
}

function follow(product: string, lesson: string, numbers: number[]): Observation {
  const sections = readFileSync(join(product, `dist/site/${lesson}-read.html`), 'utf8').split('<h2');
  const found: Observation = {};
  for (const number of numbers) {
    const place = sections.findIndex((html) => html.includes(` id="${number}"`));
    found[`#${number}`] = place === beatOf(product, lesson, number)?.place ? 'opens its beat' : `opens beat ${place}`;
  }
  return found;
}
