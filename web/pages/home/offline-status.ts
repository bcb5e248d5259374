import { watchSaveStatus } from '../../offline/page.ts';
import type { SaveStatus } from '../../offline/protocol.ts';

const sentences: Readonly<Record<SaveStatus['is'], string>> = {
  saving: 'Saving for offline use…',
  ready: 'Ready for offline use.',
  failed: 'Couldn’t finish saving for offline use.',
};

/** A worker that the browser stops can't report it, so progress is shown only while it is this recent. */
const staleAfterMs = 60_000;

/** The percentage is outside the live region, so that screen readers don't announce every step. */
export function showOfflineStatus(line: HTMLElement): void {
  const sentence = line.querySelector('[aria-live]')!;
  const percent = line.querySelector('.percent')!;
  let timer: number | undefined;

  function show(status?: SaveStatus): void {
    setText(sentence, status ? sentences[status.is] : '');
    setText(percent, status?.is === 'saving' ? `${status.percent}%` : '');
    clearTimeout(timer);
    if (status?.is === 'saving') timer = window.setTimeout(() => show(), staleAfterMs);
  }
  watchSaveStatus(show);
}

/** A live region announces even the same text again. */
function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
