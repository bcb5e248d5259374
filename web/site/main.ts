/** What every page does. Presses are caught at the document, since some pages replace their header. */
import { startOfflineCache } from '../offline/page.ts';
import { writeStored } from '../storage/storage.ts';

document.addEventListener('click', ({ target }) => {
  if (!(target instanceof Element)) return;
  if (target.closest('#switchTheme')) switchTheme();
  if (target.closest('#openSearch')) search();
});

addEventListener('keydown', (event) => {
  const { key, target, ctrlKey, metaKey } = event;
  const isTyping = target instanceof Element && target.closest('input, textarea, select, [contenteditable]');
  // An embedded figure has no search.
  if (key !== '/' || isTyping || ctrlKey || metaKey || !document.querySelector('#openSearch, #ask')) return;
  event.preventDefault();
  search();
});

// The live page needs its server anyway, and saving the whole site would slow the program that it shows.
if (!/^#\/live\b/.test(location.hash)) startOfflineCache();

/** The home page has the field; other pages open it in a dialog. */
function search(): void {
  const field = document.querySelector<HTMLElement>('textarea#ask');
  if (field) field.focus();
  else void import('../search/open-search.ts').then(({ openSearch }) => openSearch());
}

/** Until the reader has chosen a theme, the page follows the system's. */
function switchTheme(): void {
  const { dataset } = document.documentElement;
  const isDark = dataset['theme'] ? dataset['theme'] === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
  dataset['theme'] = isDark ? 'light' : 'dark';
  writeStored('theme', dataset['theme']);
}
