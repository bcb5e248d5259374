/**
 * Redraws docs/stage.svg, the README's picture, from the primer on retries:
 *
 *   npm run readme-picture
 */
import { writeFileSync } from 'node:fs';
import { svgFile } from '../core/frame/figure/in-page.ts';
import { markupOf } from '../core/frame/figure/svg.ts';
import { storyBeats } from '../core/node/views/package-data.ts';
import retries from '../lessons/how-retries-work/primer.ts';
import { posterPlay, stillOf } from '../lessons/kit/source/open/still.ts';

const drawing = stillOf(posterPlay(retries, storyBeats(retries)), { width: 752, height: 310 });
writeFileSync(`${import.meta.dirname}/../docs/stage.svg`, `${markupOf(svgFile(drawing, { title: retries.title }))}\n`);
