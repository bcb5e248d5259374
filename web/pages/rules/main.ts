import { copyText } from '../../storage/clipboard.ts';

const confirmationMs = 2500;
const label = document.querySelector('#copy span')!;
const offer = label.textContent;

document.getElementById('print')!.addEventListener('click', () => print());
document.getElementById('copy')!.addEventListener('click', () => void copy());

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
