// The page is complete without this script, which adds the first figure's motion, the field's answers, dropped files, and the reader's progress.
import { seenOf } from '../../storage/storage.ts';
import { attachSearch } from '../../search/field.ts';
import { droppedIn } from '../incident/file-selection.ts';

const field = document.querySelector<HTMLTextAreaElement>('#ask')!;
attachSearch(document.getElementById('answers')!, field);
// On a phone the keyboard takes half of the screen, and the answers need the other half.
field.addEventListener('focus', () => innerWidth <= 700 && field.closest('section')!.scrollIntoView());
document.getElementById('example')!.addEventListener('click', () => void typeExample());
const hero = document.querySelector<HTMLElement>('.hero')!;
// The simulator is most of the page's weight, and would delay the first paint on a slow connection.
new PerformanceObserver((_, observer) => {
  observer.disconnect();
  import('./hero.ts').then(
    ({ startHero }) => startHero(hero),
    () => (hero.querySelector('#reply')!.textContent = 'The simulator didn’t load. Try reloading the page.'),
  );
}).observe({ type: 'paint', buffered: true });
acceptFiles();
showProgress();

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
    void Promise.all([import('./become-incident.ts'), droppedIn(event.dataTransfer!)]).then(
      ([{ becomeIncident }, dropped]) => becomeIncident(dropped),
    );
  });
}

/** Shows under each started lesson how many of its beats the reader has seen. */
function showProgress(): void {
  for (const line of document.querySelectorAll<HTMLElement>('[data-lesson]')) {
    const ids = (line.dataset['beats'] ?? '').split(' ').map((own) => own.split(','));
    const beats = ids.length;
    const seen = seenOf(line.dataset['lesson'] ?? '', ids);
    if (!(seen > 0)) continue;
    line.role = 'img';
    line.ariaLabel = `${seen} of ${beats} seen.`;
    line.replaceChildren(
      ...Array.from({ length: beats }, (_, i) =>
        Object.assign(document.createElement('i'), { className: i < seen ? 'was' : '' }),
      ),
    );
  }
}
