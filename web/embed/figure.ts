import { extraHeight, notesHeight } from '../../core/pictures/timeline/plan-notes.ts';
import { svgContent } from '../../core/pictures/timeline/timeline-svg.ts';
import { make } from '../../core/embedding/stepper/make.ts';
import { escaped } from '../../core/text/escaped.ts';
import type { Timeline } from '../../core/pictures/timeline/timeline.ts';
import type { Stop, FigureTurn } from '../../lessons/kit/element/lesson-figures.ts';
import type { StopList } from '../../lessons/kit/element/attributes.ts';
import { keepRoom, type PictureNeeds } from './keep-room.ts';

export interface EmbeddedFigure extends StopList {
  title: string;
  /** Shown under the figure. */
  caption?: string | null;
  figure: Timeline;
  /** The lesson's page, if there is a link to it. */
  href: string | null;
  /** The knob that the reader can change, its initial value, and a function that simulates another value. */
  turn?: FigureTurn & { value: number; attempt: (value: number) => Promise<{ figure: Timeline; html: string }> };
}

/**
 * Renders a figure with its text and buttons. @param onRest called whenever the figure stops.
 * @returns a function that removes it.
 */
export function showFigure(container: HTMLElement, shown: EmbeddedFigure, onRest: (stop: Stop) => void): () => void {
  const { title, caption, stops, href, turn } = shown;
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  svg.setAttribute('role', 'img');
  const words = make('p', { className: 'said', ariaLive: 'polite' });
  const picture = make('div', { className: 'picture' }, svg);
  const back = make('button', { type: 'button', textContent: 'Back', onclick: () => go(at - 1) });
  const next = make('button', { type: 'button', textContent: 'Next', onclick: () => go(at + 1) });
  const control = turn && slider(turn, (value) => void attempt(value));
  const controls = make('div', { className: 'ways' }, back, next, control?.element ?? '');
  if (href !== null) controls.append(make('a', { href, target: '_top', textContent: 'Open the lesson' }));
  // Every possible text is laid out invisibly behind the current one, as generated content, so that the height never
  // changes.
  const answers = (turn?.answers ?? []).map(({ html }) => html.replace(/<.*?>/g, ''));
  const spacers = [...stops.map(({ text }) => text), ...answers].map((text) => {
    const spacer = make('p', { ariaHidden: 'true' });
    spacer.dataset['text'] = text;
    return spacer;
  });
  const box = make(
    'figure',
    { className: 'frame', ariaLabel: title },
    make('div', { className: 'words' }, ...spacers, words),
    picture,
    controls,
  );
  if (caption) box.append(make('figcaption', { textContent: caption }));

  let { at, figure } = shown;
  let nowMs = stops[at]?.atMs ?? figure.endMs;
  let stopPlaying: (() => void) | undefined;

  function draw(): void {
    const { clientWidth: width, clientHeight: height } = picture;
    if (width === 0 || height === 0) return;
    svg.setAttribute('viewBox', `0 0 ${width} ${height}`);
    // An event's words announce what begins at that instant. A beat may be asking about it.
    const shownMs = stops[at]?.beat === undefined ? nowMs + 0.01 : nowMs;
    svg.innerHTML = svgContent(figure, { width, height, nowMs: shownMs, explains: true });
  }

  function rest(html = escaped(stops[at]?.text ?? '')): void {
    stopPlaying = undefined;
    box.classList.remove('plays');
    draw();
    words.innerHTML = html;
    const events = figure.told.filter(({ atMs }) => atMs <= nowMs);
    svg.setAttribute('aria-label', events.map(({ text }) => text).join(' ') || title);
    back.ariaDisabled = String(at <= 0);
    next.ariaDisabled = String(at >= stops.length - 1);
    if (control) control.element.hidden = !stops[at]?.isTurn;
    onRest({ ...stops[at], atMs: nowMs, text: words.textContent });
  }

  /** Plays forward to a stop, or jumps back to one. A press during playback skips to the end. */
  function go(to: number): void {
    if (stopPlaying) return stopPlaying();
    const stop = stops[to];
    if (!stop) return;
    const fromMs = nowMs;
    [at, figure] = [to, shown.figure];
    control?.reset();
    const set = (part: number) => {
      nowMs = fromMs + part * (stop.atMs - fromMs);
      if (part < 1) draw();
      else rest();
    };
    if (stop.atMs <= fromMs || matchMedia('(prefers-reduced-motion: reduce)').matches) return set(1);
    box.classList.add('plays');
    stopPlaying = play(set);
  }

  async function attempt(value: number): Promise<void> {
    const notLoaded = { figure: shown.figure, html: 'The run didn’t load. Reload the page to try again.' };
    const result = await turn?.attempt(value).catch(() => notLoaded);
    // The reader may have moved on meanwhile.
    if (!result || !stops[at]?.isTurn || control?.value() !== value) return;
    figure = result.figure;
    rest(result.html);
  }

  box.addEventListener('keydown', (event) => {
    const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
    if (step === undefined || event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    go(at + step);
  });
  const sizes = new ResizeObserver(draw);
  container.replaceChildren(box);
  const releaseRoom = keepRoom(picture, (width) => needsOf(shown.figure, width));
  rest();
  sizes.observe(picture);
  return () => {
    sizes.disconnect();
    releaseRoom();
    stopPlaying?.();
    box.remove();
  };
}

/** Enough for a lane's name and a thin bar, or for the axis. */
const leastRowPx = 36;

function needsOf(figure: Timeline, width: number): PictureNeeds {
  const notesPx = notesHeight(figure, { width });
  // The layout drops notes unless the lanes and their legend have plenty of room.
  const rows = Math.max(figure.lanes.length + 1, notesPx > 0 ? 8 : 4);
  return {
    leastPx: notesPx + rows * leastRowPx,
    extraPx: extraHeight(figure, { width }),
  };
}

const lastsMs = 2200;

/**
 * Calls `show` with the progress from 0 to 1, starting in the next frame.
 * @returns a function that skips to the end.
 */
function play(show: (part: number) => void): () => void {
  const startedMs = performance.now();
  let frame = 0;
  const end = () => {
    cancelAnimationFrame(frame);
    show(1);
  };
  const next = (nowMs: number) => {
    const part = Math.max(0, nowMs - startedMs) / lastsMs;
    if (part >= 1) return end();
    show(part);
    frame = requestAnimationFrame(next);
  };
  frame = requestAnimationFrame(next);
  return end;
}

/** A slider for a knob of the run: `Ana is frozen for 16 s`. */
function slider(
  { label, minMs, maxMs, stepMs, value }: FigureTurn & { value: number },
  moved: (value: number) => void,
) {
  const text = make('span', {});
  const input = make('input', { type: 'range', min: `${minMs}`, max: `${maxMs}`, step: `${stepMs}`, ariaLabel: label });
  const element = make('label', { hidden: true }, text, input);

  function updateLabel(): void {
    input.ariaValueText = `${input.valueAsNumber / 1000} s`;
    text.textContent = `${label} ${input.ariaValueText}`;
  }
  function reset(): void {
    input.value = String(value);
    updateLabel();
  }

  input.addEventListener('input', () => {
    updateLabel();
    moved(input.valueAsNumber);
  });
  reset();
  return { element, reset, value: () => input.valueAsNumber };
}
