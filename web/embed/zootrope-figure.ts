import files, { looks, parts } from 'zootrope:figures';
import { timelineDrawing } from '../../core/pictures/timeline/timeline-drawing.ts';
import type { FigureRun } from '../../lessons/kit/element/lesson-figures.ts';
import tokens from '../style/tokens.css?inline';
import { stopsFor, isFenced, isPrebuilt, ownText, type AttributeReader } from '../../lessons/kit/element/attributes.ts';
import { attributeNames } from '../../lessons/kit/element/settings.ts';
import { followPageTheme } from './page-theme.ts';
import { lessonLink, shadowTokens } from './attributes.ts';
import css from './figure.css?inline';
import { showFigure, type EmbeddedFigure } from './figure.ts';
import type { LessonFile } from './live.ts';
import { missing, notLoaded } from './not-loaded.ts';
import type { LoadedFigure, PrimerFile } from './primer.ts';

const name = 'zootrope-figure';

const isOnSlider = ({ target }: Event): boolean => (target as Element).closest('input,[role=slider]') !== null;

/** @throws if the lesson doesn't exist or its file fails to load. */
async function fileOf(lesson: string): Promise<LessonFile | PrimerFile> {
  if (!Object.hasOwn(files, lesson))
    throw new Error((await parts.unknown().catch(missing)).unknownLesson(lesson, Object.keys(files)));
  const file = await files[lesson]?.().catch(() => undefined);
  return file ?? notLoaded(`the file of the lesson "${lesson}"`);
}

/** The simulator is loaded only for a run that isn't prebuilt. */
async function runOf(read: AttributeReader, { default: lesson, variants, live }: LessonFile): Promise<FigureRun> {
  const id = read('variant') ?? lesson.told.id;
  const run = id === lesson.told.id ? lesson.told : (await variants()).default[id];
  return run && isPrebuilt(read, lesson, run) ? run : (await live()).default.run(read);
}

/** The `words` attribute replaces the text of the first stop. */
function withCustomText(shown: EmbeddedFigure, text: string | null): EmbeddedFigure {
  if (text === null) return shown;
  return { ...shown, stops: shown.stops.map((stop, at) => (at === shown.at ? { ...stop, text } : stop)) };
}

async function loadFigure(read: AttributeReader, text: string): Promise<LoadedFigure> {
  const timeline = (shown: EmbeddedFigure): LoadedFigure => ({
    show: (container, onRest) => showFigure(container, withCustomText(shown, read('words')), onRest),
  });
  if (isFenced(read, text)) return (await parts.views().catch(missing)).fenced(text, read, timelineDrawing);
  if (text !== '') return timeline((await parts.sentences().catch(missing)).written(text, read));
  const file = await fileOf(read('lesson') ?? '');
  if ('loadPrimer' in file) return file.loadPrimer(read);
  const shown = await loadLessonFigure(read, file);
  const names = read('names');
  return timeline(names === null ? shown : (await parts.names().catch(missing)).renamed(names, shown));
}

async function loadLessonFigure(read: AttributeReader, file: LessonFile): Promise<EmbeddedFigure> {
  const { id, title, told, turn, site } = file.default;
  const run = await runOf(read, file);
  const { figure } = run;
  const attempt = async (value: number) => (await file.live()).default.attempt(run, turn!, value, figure.endMs);
  return {
    ...stopsFor(read, file.default, run),
    figure,
    title: run === told ? title : `${title}: ${run.title}`,
    caption: read('caption'),
    href: lessonLink(read, id, file.from, document.baseURI, site),
    ...(turn && run === told && { turn: { ...turn, value: run.knobs[turn.knob]!, attempt } }),
  };
}

/**
 * `<zootrope-figure lesson="two-holders" beat="4">` shows a lesson's figure on any page. A picture inside the element is
 * the fallback until the figure is drawn. Without `lesson`, the element's text is run as sentences.
 *
 * Styles come as a constructed sheet, which `default-src 'self'` allows. The class is created lazily, so that importing
 * this module in Node does nothing.
 */
function figureClass(): CustomElementConstructor {
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(shadowTokens(tokens) + looks + css);
  // An error note takes only the height that it needs, whatever the page has reserved for the figure.
  const shrunk = new CSSStyleSheet();
  shrunk.replaceSync(':host,.room{height:auto!important;min-height:0!important;overflow:auto}');

  return class extends HTMLElement {
    static readonly observedAttributes = attributeNames;

    #container: HTMLElement | undefined;
    #dispose: (() => void) | undefined;
    /** A token for the latest update. The results of earlier updates are discarded. */
    #latest: object | undefined;
    #loadedText = '';
    readonly #read: AttributeReader = (attribute) => this.getAttribute(attribute);
    /** The element's text may still be being parsed when it connects, and may be edited later. */
    readonly #words = new MutationObserver(() => {
      if (this.#text() !== this.#loadedText) this.#update();
    });

    connectedCallback(): void {
      this.#container ??= this.#createShadow();
      this.#words.observe(this, { childList: true, characterData: true, subtree: true });
      this.#update();
    }
    disconnectedCallback(): void {
      this.#words.disconnect();
      this.#latest = undefined;
      this.#clear();
    }
    attributeChangedCallback(): void {
      if (this.#latest) this.#update();
    }

    #createShadow(): HTMLElement {
      const root = this.attachShadow({ mode: 'open' });
      root.adoptedStyleSheets = [sheet];
      const container = document.createElement('div');
      container.className = 'room';
      container.append(document.createElement('slot'));
      // Keys pressed in a figure must not reach the page, where they could turn slides. Shortcuts still do.
      for (const type of ['keydown', 'keypress', 'keyup'] as const)
        container.addEventListener(type, (event) => {
          if (!event.ctrlKey && !event.metaKey && !event.altKey) event.stopPropagation();
        });
      // Slide decks would treat the drag of a slider as a swipe.
      for (const type of ['touchstart', 'touchmove', 'pointerdown', 'pointermove'])
        container.addEventListener(type, (event) => isOnSlider(event) && event.stopPropagation(), { passive: true });
      root.append(container);
      followPageTheme(this, container);
      return container;
    }
    #text(): string {
      // Beside a fallback picture, only a `<pre>` has text to run.
      const source = this.querySelector('svg, img') ? this.querySelector('pre') : this;
      return ownText(this.#read, source?.textContent ?? '').trim();
    }
    #clear(): void {
      this.#dispose?.();
      this.#dispose = undefined;
      if (this.shadowRoot) this.shadowRoot.adoptedStyleSheets = [sheet];
      this.#container?.replaceChildren(document.createElement('slot'));
    }
    /** Waits for a microtask, so that setting several attributes causes only one update. */
    #update(): void {
      const token = (this.#latest = {});
      const isLatest = () => this.#latest === token;
      queueMicrotask(() => {
        if (!isLatest()) return;
        this.#loadedText = this.#text();
        loadFigure(this.#read, this.#loadedText).then(
          (shown) => isLatest() && this.#show(shown),
          (error: unknown) => isLatest() && this.#showError(error),
        );
      });
    }
    #show({ sheet: own, show }: LoadedFigure): void {
      this.#clear();
      if (own) this.shadowRoot!.adoptedStyleSheets = [sheet, own];
      this.#dispose = show(this.#container!, (detail) =>
        this.dispatchEvent(new CustomEvent('zootrope-rest', { bubbles: true, composed: true, detail })),
      );
    }
    /** Keeps the fallback picture, and adds a note for the page's author. */
    #showError(error: unknown): void {
      this.#clear();
      const note = Object.assign(document.createElement('p'), { className: 'wrong' });
      note.textContent = `${name}: ${error instanceof Error ? error.message : String(error)}`;
      this.shadowRoot!.adoptedStyleSheets = [sheet, shrunk];
      // Plain text in a lesson's figure is only a fallback for when the script doesn't run.
      if (this.hasAttribute('lesson') && this.childElementCount === 0) this.#container?.replaceChildren();
      this.#container?.append(note);
    }
  };
}

// If a page loads this file twice, the first copy wins.
if ('customElements' in globalThis && !customElements.get(name)) customElements.define(name, figureClass());
