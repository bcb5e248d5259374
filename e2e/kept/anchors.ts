/** `anchors.json`: by lesson, the numbers in links such as `two-holders-read.html#11`. These pages need no browser. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Probe } from './probe.ts';
import type { Project } from './project.ts';
import type { Observation, Release } from './release.ts';
import { figureOf } from './story-file.ts';

export function anchors(release: Release, { product }: Project): Probe[] {
  const lessons = Object.entries((release.json('anchors.json') ?? {}) as Record<string, number[]>);
  return lessons.map(([lesson, numbers]) => [`anchors of ${lesson}-read.html`, () => follow(product, lesson, numbers)]);
}

function follow(product: string, lesson: string, numbers: number[]): Observation {
  const read = (page: string): string => readFileSync(join(product, 'dist/site', page), 'utf8');
  const first = read(`${lesson}-read.html`);
  const found: Observation = {};
  for (const number of numbers) {
    // The page has either the lesson itself, or a link to it for each anchor.
    const onward = new RegExp(`<a id="${number}" href="([^"#]+)#${number}"`).exec(first)?.[1];
    const html = onward === undefined ? first : read(onward);
    const captions = [...html.matchAll(/<figure [^>]*\bid="([^"]+)"><figcaption>(.*?)<\/figcaption>/gs)];
    const id = captions.find(([, , caption]) => caption!.includes(` id="${number}"`))?.[1] ?? 'nothing';
    found[`#${number}`] = id === figureOf(product, lesson, number)?.id ? 'opens its beat' : `opens ${id}`;
  }
  return found;
}
