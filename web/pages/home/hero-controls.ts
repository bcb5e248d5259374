import type { Knobs } from '../../../core/trace/record.ts';

/**
 * Runs the first figure again whenever its controls change. They are native inputs, so they keep a press or a drag that
 * comes before this script. The simulator loads at the first sign of interest.
 *
 * @param reply the paragraph that answers each try.
 */
export function attachHero(figure: HTMLElement, reply: HTMLElement): void {
  const input = (id: string) => figure.querySelector<HTMLInputElement>(`#${id}`)!;
  const [pause, longPause, shortTimeout] = [input('pause'), input('long-pause'), input('short-timeout')];
  const knobs = (): Knobs => ({
    silenceMs: pause.valueAsNumber * 1000,
    ...(shortTimeout.checked && { sessionTimeoutMs: Number(shortTimeout.value) * 1000 }),
  });
  let loading: Promise<() => void> | undefined;
  let hasTried = false;

  function load(): Promise<() => void> {
    loading ??= import('./hero-runs.svelte.ts').then(
      ({ startHeroRuns }) => startHeroRuns(figure, reply, knobs),
      () => () => (reply.textContent = 'The simulator failed to load. Try reloading the page.'),
    );
    return loading;
  }

  function onInput(target: EventTarget | null): void {
    if (target === longPause) pause.value = longPause.checked ? longPause.value : pause.defaultValue;
    longPause.checked = pause.value === longPause.value;
    if (!hasTried) reply.textContent = 'Running it …';
    hasTried = true;
    void load().then((run) => run());
  }

  figure.addEventListener('input', ({ target }) => onInput(target));
  for (const type of ['pointerenter', 'focusin']) figure.addEventListener(type, () => void load());
  if (longPause.checked) onInput(longPause);
  else if (shortTimeout.checked || pause.value !== pause.defaultValue) onInput(pause);
}
