import { flushSync, mount } from 'svelte';
import Results from './Results.svelte';

/** @returns a function that synchronously shows the results for a query. */
export function mountResults(target: HTMLElement, hasPictures: boolean): (text: string) => void {
  const props = $state({ text: '', hasPictures });
  mount(Results, { target, props });
  return (text) => {
    props.text = text.trim();
    flushSync();
  };
}
