import { flushSync, mount } from 'svelte';
import type { ManualSearch } from './merge-results.ts';
import Results from './Results.svelte';

/** @returns a function that shows the results for a query at once, and resolves when the manual's sections are among them. */
export function mountResults(target: HTMLElement, hasPictures: boolean): (text: string) => Promise<void> {
  const props = $state({ text: '', hasPictures, searchManual: undefined as ManualSearch | undefined });
  mount(Results, { target, props });
  let loading: Promise<ManualSearch | undefined> | undefined;
  return async (text) => {
    props.text = text.trim();
    flushSync();
    if (props.text === '') return;
    // If the sections can't be loaded, the lessons and topics are still found.
    props.searchManual = await (loading ??= loadManualSearch().catch(() => undefined));
    flushSync();
  };
}

async function loadManualSearch(): Promise<ManualSearch> {
  const [{ createManualSearch }, { pages }] = await Promise.all([
    import('./search-manual.ts'),
    import('zootrope:manual'),
  ]);
  return createManualSearch(pages);
}
