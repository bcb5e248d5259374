import { queryKind } from './query-kind.ts';

/**
 * Shows results as the reader types. Enter opens the first one, or starts a new line in a run; Escape clears the field.
 *
 * @param hasPictures for a page that has the styles of thumbnails.
 */
export function attachSearch(target: HTMLElement, field: HTMLTextAreaElement, { hasPictures = false } = {}): void {
  let loading: Promise<(text: string) => void> | undefined;
  async function answer(): Promise<void> {
    loading ??= import('./mount-results.svelte.ts').then(({ mountResults }) => mountResults(target, hasPictures));
    (await loading)(field.value);
  }

  field.addEventListener('focus', () => void answer());
  field.addEventListener('input', () => void answer());
  field.addEventListener('keydown', (event) => {
    if (event.isComposing) return;
    if (event.key === 'Escape' && field.value !== '') {
      event.preventDefault();
      field.value = '';
      void answer();
    } else if (event.key === 'Enter' && !event.shiftKey && queryKind(field.value) !== 'run') {
      event.preventDefault();
      void answer().then(() => target.querySelector('a')?.click());
    }
  });
  // The reader may have typed before this script loaded, or come back to the page.
  addEventListener('pageshow', () => field.value !== '' && void answer());
}
