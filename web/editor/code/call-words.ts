import type { ExerciseTask } from '../../../lessons/kit/exercise/exercise.ts';
import type { ApiWord, ValueShape } from './vocabulary.ts';

/** @returns the names in an exercise's list of calls, whose entries are like `await zk.create(path, data, { mode })`. */
export function callWords(calls: ExerciseTask['calls']): ApiWord[] {
  const globals: ValueShape = {};
  /** An entry such as `mode = 'ephemeral'` names a value of an option. */
  const stringsOf = (key: string): string[] =>
    calls.flatMap(([usage]) => (usage.startsWith(`${key} = '`) ? usage.split("'")[1]! : []));

  for (const [usage, description] of calls) {
    const [, paths, detail] = /^(?:await )?([\w., ]+)(\(.*\))?$/.exec(usage) ?? [];
    for (const path of paths?.split(', ') ?? []) {
      const word = path.split('.').reduce<ValueShape>(memberOf, globals) as ApiWord;
      // Several entries can describe one function, and then each says which usage it means.
      word.info = word.info === undefined ? description : `${word.info}. ${usage}: ${description}`;
      word.detail ??= detail;
      for (const key of keysIn(description)) memberOf(word, key);
      detail?.match(/\{.*?\}|[^(,\s)?]+/g)?.forEach((argument, at) => {
        const parameter = ((word.parameters ??= [])[at] ??= {});
        for (const key of keysIn(argument)) memberOf(parameter, key).strings = stringsOf(key);
        (parameter.strings ??= []).push(...(/^'(.*)'$/.exec(argument)?.slice(1) ?? stringsOf(argument)));
      });
    }
  }
  return (globals.members ?? []).filter((word, _, all) => !becomesResult(word, all));
}

/** Adds the member if it is new. */
function memberOf(shape: ValueShape, label: string): ApiWord {
  const members = (shape.members ??= []);
  if (!members.some((word) => word.label === label)) members.push({ label });
  return members.find((word) => word.label === label)!;
}

function keysIn(text: string): string[] {
  return /^\{(.*?)\}/.exec(text)?.[1]!.match(/\w+/g) ?? [];
}

/** `lock.token` isn't about a global, but about what `zk.lock()` returns. This moves its members there. */
function becomesResult({ label, members, info }: ApiWord, globals: readonly ApiWord[]): boolean {
  const methods = globals.flatMap((word) => word.members ?? []);
  const method = methods.find((word) => word.label === label && word.detail !== undefined);
  if (!method || !members || info !== undefined) return false;
  method.result = { members };
  return true;
}
