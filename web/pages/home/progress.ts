/** Marks the reader's progress on the path, and points “Continue” at where they stopped. */
import { readLastPlace, seenOf } from '../../storage/storage.ts';
import { isFinished, placeToContinue, type StepProgress } from './place-to-continue.ts';

export function showProgress(): void {
  const steps = [...document.querySelectorAll<HTMLElement>('[data-lesson]')].map(showBeatsSeen);
  if (steps.every(({ seen }) => seen === 0)) return;
  const place = placeToContinue(steps, readLastPlace());
  for (const step of steps)
    for (const mark of document.querySelectorAll(`[data-step="${step.id}"]`)) {
      mark.classList.toggle('started', step.seen > 0);
      mark.classList.toggle('finished', isFinished(step));
      mark.classList.toggle('current', step.id === place?.story);
    }
  document.getElementById('finished')!.textContent = `${steps.filter(isFinished).length} of ${steps.length} finished`;
  if (!place) return;
  const link = document.querySelector<HTMLAnchorElement>('#continue')!;
  link.href = `./${place.story}.html${place.beat === undefined ? '' : `#${place.beat}`}`;
  link.querySelector('b')!.textContent = 'Continue';
  link.querySelector('span')!.textContent = document.querySelector(`[data-step="${place.story}"] h4`)!.textContent;
}

/** Draws a segment for each beat of a story that the reader has started. */
function showBeatsSeen(line: HTMLElement): StepProgress {
  const id = line.dataset['lesson']!;
  const beats = line.dataset['beats']!.split(' ').map((own) => own.split(','));
  const seen = seenOf(id, beats);
  if (seen > 0) {
    line.role = 'img';
    line.ariaLabel = `${seen} of ${beats.length} seen.`;
    line.replaceChildren(
      ...beats.map((_, at) => Object.assign(document.createElement('b'), { className: at < seen ? 'was' : '' })),
    );
  }
  return { id, beats, seen };
}
