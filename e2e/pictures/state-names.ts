/** Finds the source's names of states, such as `halfOpen` and `queued.waiting`, where readers should see words. */
import { allMachines } from '../../web/build/charts/charts.ts';
import { descendantsOf, pathOf } from '../../web/build/charts/graph.ts';

/** The fields of shapes, steps, lanes and verdicts that a reader sees or hears. */
const shownFields = new Set(['text', 'description', 'label', 'short', 'says', 'html', 'reply', 'result', 'about']);

const states = [...allMachines().values()].flatMap(({ machine }) => descendantsOf(machine.root));
/** A name of one word, such as `open`, is plain English. */
const names = new Set(states.flatMap((state) => [state.key, pathOf(state)]).filter((name) => /[A-Z.]/.test(name)));

/** @param data pictures, or anything else that holds a reader's words, at any depth. */
export function stateNamesIn(data: unknown): string[] {
  const found = new Set<string>();
  JSON.stringify(data, (field, value: unknown) => {
    if (typeof value === 'string' && shownFields.has(field))
      for (const [word] of value.matchAll(/\w+(\.\w+)*/g)) if (names.has(word)) found.add(`${word} in “${value}”`);
    return value;
  });
  return [...found];
}
