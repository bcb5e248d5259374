import { flushSync, mount } from 'svelte';
import Answers from './Answers.svelte';

/** @returns a function that synchronously shows the results for a query. */
export function mountAnswers(target: HTMLElement): (text: string) => void {
  const props = $state({ text: '' });
  mount(Answers, { target, props });
  return (text) => {
    props.text = text.trim();
    flushSync();
  };
}
