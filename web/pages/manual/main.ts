import { copyText } from '../../storage/clipboard.ts';

const here = new URL('.', location.href).href;

for (const block of document.querySelectorAll('.code')) {
  const [code, button] = [block.querySelector('code')!, block.querySelector('button')!];
  // Puts this site's URL into the examples, so that they work when copied.
  code.textContent = code.textContent.replaceAll('https://your.host/zootrope/', here);
  button.addEventListener('click', () => void copy(code, button));
}

// The element is a file of its own beside the site.
if (document.querySelector('zootrope-figure'))
  document.head.append(
    Object.assign(document.createElement('script'), { type: 'module', src: './embed/zootrope-figure.js' }),
  );

async function copy(code: HTMLElement, button: HTMLButtonElement): Promise<void> {
  if (!(await copyText(code.textContent))) return;
  button.textContent = 'Copied';
  setTimeout(() => (button.textContent = 'Copy'), 2000);
}
