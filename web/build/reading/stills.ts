/** The beats of a column for a browser without scripts, and for paper. Their pictures are in a file that only those load. */
import { readFileSync } from 'node:fs';
import { stageLooks } from '../../../core/pictures/stage/paint/looks.ts';
import { isLesson, type Lesson } from '../../../lessons/kit/lesson.ts';
import type { PosterBeat } from '../../../lessons/kit/source/open/poster-beat.ts';
import type { Primer } from '../../../lessons/kit/source/open/primer.ts';
import type { Beat, Story } from '../../../lessons/kit/story/story.ts';
import { markup } from '../../html.ts';
import { cached } from '../generator/cache.ts';
import { shownPlay } from '../primers.ts';
import { articleHtml } from './article.ts';
import { beatBlocks } from './outline.ts';
import { type PlaceStill, playStillHtml, stillHtml } from './still.ts';

type PageStory = Story<Beat | PosterBeat>;

export const stillsFile = ({ id }: Lesson | Primer): string => `${id}-stills.svg`;

/** @returns the HTML of each beat by its id, and the pictures to which that refers. */
function retell(source: Lesson | Primer, story: PageStory): { beats: Record<string, string>; pictures: string[] } {
  return cached(['stills', source.id, story.beats], isLesson(source) ? source.id : undefined, () => {
    const idOf = new Map<string, string>();
    const place: PlaceStill = (size, label, svg) => {
      // Strokes and labels at the edge reach a little beyond a picture's own size.
      const [width, height] = [Math.ceil(size.width) + 8, Math.ceil(size.height) + 8];
      const picture = `viewBox="-4 -4 ${width} ${height}">${svg}`;
      // Beats that show the same picture share it.
      const id = idOf.get(picture) ?? `still-${idOf.size}`;
      idOf.set(picture, id);
      const url = `./${stillsFile(source)}#${id}`;
      return markup`<picture><img loading="lazy" src="${url}" width="${width}" height="${height}" alt="${label}"></picture>`;
    };
    const beats = story.beats.map((beat) => {
      const html = articleHtml(beatBlocks(source, beat), ({ run }) =>
        isLesson(source) ? stillHtml(source, run!, place) : playStillHtml(shownPlay(source, beat as PosterBeat), place),
      );
      return [beat.id, html.replaceAll('="term-', `="term-${beat.id}-`)] as const;
    });
    const pictures = [...idOf].map(([picture, id]) => `<svg id="${id}" ${picture}</svg>`);
    return { beats: Object.fromEntries(beats), pictures };
  });
}

export function retoldBeats(source: Lesson | Primer, story: PageStory): Record<string, string> {
  return retell(source, story).beats;
}

/**
 * @param root the repository.
 * @returns an SVG that shows the picture named in its address. An image can't use its page's styles or fonts, so it has
 *   its own styles, and falls back to a font of the system.
 */
export function stillsSvg(root: string, source: Lesson | Primer, story: PageStory): string {
  const sheets = ['tokens', 'fonts'].map((name) => readFileSync(`${root}/web/style/${name}.css`, 'utf8'));
  const styles = `${sheets.join('').replace(/\/\*.*?\*\//gs, '')}${stageLooks}
:root{font-family:var(--sans)}
:root>svg:not(:target){display:none}`;
  const { pictures } = retell(source, story);
  return `<svg xmlns="http://www.w3.org/2000/svg"><style><![CDATA[${styles}]]></style>${pictures.join('')}</svg>`;
}
