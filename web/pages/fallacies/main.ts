import { copyLink } from '../../storage/clipboard.ts';
import { writeStored, readStored } from '../../storage/storage.ts';

/** Each can be crossed out; which ones are is kept on the reader's machine. */
const buttons = [...document.querySelectorAll<HTMLButtonElement>('li button')];
const crossed = new Set((readStored('bitten') ?? '').split(',').flatMap((at) => (at === '' ? [] : [Number(at)])));
const count = document.getElementById('count')!;
const share = document.getElementById('share')!;

function show(): void {
  for (const [at, button] of buttons.entries()) button.ariaPressed = String(crossed.has(at));
  count.textContent = crossed.size === 0 ? '' : `${crossed.size} of ${buttons.length} so far.`;
  share.hidden = crossed.size === 0;
  share.textContent = 'Share';
}

for (const [at, button] of buttons.entries())
  button.addEventListener('click', () => {
    if (!crossed.delete(at)) crossed.add(at);
    writeStored('bitten', [...crossed].join(','));
    show();
  });

async function shareCount(): Promise<void> {
  const isCopied = await copyLink(new URL(`./fallacies-${crossed.size}.html`, location.href).href);
  if (isCopied) share.textContent = 'Link copied';
}

share.addEventListener('click', () => void shareCount());
show();
