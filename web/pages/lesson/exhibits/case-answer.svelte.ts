import type { Choice, NewCase } from '../../../../lessons/kit/story/story.ts';
import { caseAnswerKey, readStored, writeStored } from '../../../storage/storage.ts';

export interface CaseAnswer {
  readonly chosen: Choice | undefined;
  /** The reader has found the answer, or has asked to see it. */
  readonly isSolved: boolean;
  choose(choice: Choice): void;
  /** Shows an answer without storing it as the reader's. @param id of a choice; by default, the right one. */
  reveal(id?: string): void;
  /** Asks the question again. The stored answer stays until the next one. */
  reset(): void;
}

/** The reader's answer to a story's last question. They can try again, and the last answer is stored on their device. */
export function createCaseAnswer(lesson: string, { choices, marked, isByLine }: NewCase): CaseAnswer {
  const key = caseAnswerKey(lesson);
  const stored = readStored(key);
  let chosen = $state.raw(choices.find(({ id }) => id === stored));

  return {
    get chosen() {
      return chosen;
    },
    get isSolved() {
      return chosen?.right === true;
    },
    choose(choice) {
      chosen = choice;
      writeStored(key, choice.id);
    },
    reveal(id) {
      const all = [...(isByLine ? marked.map((at) => choices[at]!) : []), ...choices];
      chosen = all.find((choice) => (id === undefined ? choice.right : choice.id === id));
    },
    reset() {
      chosen = undefined;
    },
  };
}
