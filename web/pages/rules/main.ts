import { copyText } from '../../storage/clipboard.ts';
import { readStored, removeStored, writeStored } from '../../storage/storage.ts';

const confirmationMs = 2500;
const label = document.querySelector('#copy span')!;
const offer = label.textContent;

document.getElementById('print')!.addEventListener('click', () => print());
document.getElementById('copy')!.addEventListener('click', () => void copy());
for (const box of document.querySelectorAll<HTMLInputElement>('[data-markdown] input')) keepTick(box);

/** Each tick has a key of its own, so that two tabs don't overwrite each other's. */
function keepTick(box: HTMLInputElement): void {
  const key = `ticked:${box.name}`;
  const store = (): unknown => (box.checked ? writeStored(key, 'yes') : removeStored(key));
  // The reader may have ticked the box before this script loaded.
  if (box.checked) store();
  else box.checked = readStored(key) !== null;
  box.addEventListener('change', store);
}

async function copy(): Promise<void> {
  const tasks = [...document.querySelectorAll<HTMLElement>('[data-markdown]')].map(taskOf);
  if (!(await copyText(`## ${document.querySelector('h1')!.textContent}\n\n${tasks.join('\n')}\n`))) return;
  label.textContent = 'Copied';
  setTimeout(() => (label.textContent = offer), confirmationMs);
}

/** Only the browser knows where the site is, and what the reader has ticked. */
function taskOf(rule: HTMLElement): string {
  const { text, href } = rule.querySelector('a')!;
  return `- [${rule.querySelector('input')!.checked ? 'x' : ' '}] ${rule.dataset['markdown']!} ([${text}](${href}))`;
}
