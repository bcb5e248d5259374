import { mount, unmount } from 'svelte';
import components from 'virtual:embedded-styles';
import { stageLooks } from '../../core/pictures/stage/paint/looks.ts';
import type { AttributeReader } from '../../lessons/kit/element/attributes.ts';
import type { Stop } from '../../lessons/kit/element/lesson-figures.ts';
import { requestedBeat } from '../../lessons/kit/element/primer-attributes.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import codeText from '../player/code/code-text.css?inline';
import legend from '../player/legend.css?inline';
import type { PrimerData } from '../../lessons/kit/source/open/poster-beat.ts';
import { openBeat } from '../player/open-beat.ts';
import { lessonLink } from './attributes.ts';
import EmbeddedPrimer from './EmbeddedPrimer.svelte';

/** A figure that is ready to be shown. */
export interface LoadedFigure {
  /** Its styles, besides the element's. */
  sheet?: CSSStyleSheet;
  /** @returns a function that removes it. */
  show: (container: HTMLElement, onRest: (stop: Stop) => void) => () => void;
}

/** What `embed/PRIMER.js` exports. */
export interface PrimerFile {
  /** @throws {RangeError} for attributes that don't fit the primer. */
  loadPrimer: ReturnType<typeof primerLoader>;
}

const sheet = new CSSStyleSheet();
sheet.replaceSync(stageLooks + legend + codeText + components);

/** @param from the address of the primer's file. @param site from `SITE_URL`, if the build had it. */
export function primerLoader(primer: Primer, data: PrimerData, from: string, site?: string) {
  return async (read: AttributeReader): Promise<LoadedFigure> => {
    const { beat, query } = requestedBeat(read, primer, data.beats);
    const beats = data.beats.filter(({ id }) => id === (beat ?? id));
    // It waits for a press: motion would distract from the page around it.
    const first = await openBeat(primer, beats[0]!, { query, isAtRest: true });
    if (first.linkProblem) throw new Error(first.linkProblem);
    const href = lessonLink(read, primer.id, from, document.baseURI, site);
    const props = { title: data.title, beats, first, primer, href, words: read('words'), caption: read('caption') };
    return {
      sheet,
      show(target, onRest) {
        target.replaceChildren();
        const component = mount(EmbeddedPrimer, { target, props: { ...props, onRest } });
        return () => void unmount(component);
      },
    };
  };
}
