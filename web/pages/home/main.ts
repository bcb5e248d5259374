// The page is complete without this script, which adds the first figure's motion, the field's answers, dropped files, the thumbnails and the reader's progress.
import { attachSearch } from '../../search/field.ts';
import { fillThumbnail, showThumbnail } from '../../site/thumbnail.ts';
import { droppedIn } from '../incident/file-selection.ts';
import { showOfflineStatus } from './offline-status.ts';
import { showProgress } from './progress.ts';

const field = document.querySelector<HTMLTextAreaElement>('#ask')!;
attachSearch(document.getElementById('answers')!, field, { hasPictures: true });
// On a phone the keyboard takes half of the screen, and the answers need the other half.
field.addEventListener('focus', () => innerWidth <= 700 && field.closest('section')!.scrollIntoView());
document.getElementById('example')!.addEventListener('click', () => void typeExample());
const cards = document.querySelectorAll<HTMLElement>('[data-thumbnail]');
const hero = document.querySelector<HTMLElement>('.hero')!;
// The simulator is most of the page's weight, and would delay the first paint on a slow connection.
new PerformanceObserver((_, observer) => {
  observer.disconnect();
  void import('./hero.ts')
    .then(({ startHero }) => startHero(hero))
    .catch(() => (hero.querySelector('#reply')!.textContent = 'The simulator didn’t load. Try reloading the page.'))
    .then(fillAllCards);
}).observe({ type: 'paint', buffered: true });
acceptFiles();
showOfflineStatus(document.getElementById('offline')!);
showProgress();
// Back from a lesson, the browser may show the page as it was left.
addEventListener('pageshow', ({ persisted }) => persisted && showProgress());
for (const frame of cards) showThumbnail(frame, frame.dataset['thumbnail']!);

/** A screenshot of the whole page doesn't scroll to its cards. They load one by one, so that a card in view needn't wait for the rest. */
async function fillAllCards(): Promise<void> {
  // The dev server would have to run every lesson.
  if (import.meta.env.DEV) return;
  for (const frame of cards) await fillThumbnail(frame, frame.dataset['thumbnail']!);
}

async function typeExample(): Promise<void> {
  const { exampleTexts } = await import('../../../lessons/extras/example-texts.ts');
  field.value = exampleTexts[0]!.text.replace(/^#.*\n/, '');
  field.dispatchEvent(new Event('input'));
  field.focus();
}

function acceptFiles(): void {
  const hasFiles = ({ dataTransfer }: DragEvent) => field.isConnected && dataTransfer?.types.includes('Files');
  addEventListener('dragover', (event) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    field.classList.add('over');
  });
  addEventListener('dragleave', ({ relatedTarget }) => relatedTarget === null && field.classList.remove('over'));
  addEventListener('drop', (event) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    void Promise.all([import('./open-dropped.ts'), droppedIn(event.dataTransfer!)]).then(([{ openDropped }, dropped]) =>
      openDropped(dropped),
    );
  });
}
