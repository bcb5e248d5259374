import type { Choice, EarlierQuestion, Story } from '../../lessons/kit/story/story.ts';
import { idOfChoice } from '../../lessons/kit/story/markdown.ts';
import { writeStored, readStored } from '../storage/storage.ts';

/** The answer of a reader who would rather be shown. */
export const notSure = 'Not sure';

/** What is stored for “Not sure”. @param edition of the lesson's question, from 1. */
const notSureIn = (edition: number): string => (edition === 1 ? notSure : `not-sure-${edition}`);

/** Releases up to 0.5.0 stored this for a lesson's second question, and also for its third. */
const notSureAgain = 'not-sure-again';

export type QuestionState = ReturnType<typeof createAnswer>;

interface Question {
  /** Absent if the beat's heading asks it. */
  html?: string;
  choices: readonly Choice[];
}

/** The reader's answer to a question. With a story, it is stored on their device. */
export function createAnswer({ html, choices }: Question, story?: Pick<Story, 'id' | 'earlier'>) {
  const key = story && `said:${story.id}/story`;
  const earlier = story?.earlier ?? [];
  const stored = readAnswer(key ? readStored(key) : null, choices, earlier);
  let chosen = $state(stored.chosen);
  return {
    html,
    choices,
    get chosen() {
      return chosen;
    },
    /** Their answer to the lesson's earlier question, until they answer the current one. */
    get earlier() {
      return chosen === null ? stored.earlier : undefined;
    },
    choose(answer: string): void {
      chosen = answer;
      if (key) writeStored(key, idOfAnswer(answer, choices, earlier));
    },
  };
}

/** @returns what is stored for an answer to the current question. */
export function idOfAnswer(
  answer: string,
  choices: Readonly<EarlierQuestion['choices']>,
  earlier: readonly EarlierQuestion[],
): string {
  return choices.find(({ text }) => text === answer)?.id ?? notSureIn(earlier.length + 1);
}

interface EarlierAnswer {
  question: string;
  chosen: string;
  /** It may instead be the answer to the question that came next. */
  isAmbiguous?: boolean;
}

/** @param text the stored answer: a choice's id, or its text as early releases stored it. */
export function readAnswer(
  text: string | null,
  choices: Readonly<EarlierQuestion['choices']>,
  earlier: readonly EarlierQuestion[] = [],
): { chosen: string | null; earlier?: EarlierAnswer } {
  if (text === null) return { chosen: null };
  if (text === notSureAgain) {
    const question = earlier[1]?.heading;
    return question ? { chosen: null, earlier: { question, chosen: notSure, isAmbiguous: true } } : { chosen: notSure };
  }
  const among = (all: typeof choices, edition: number) =>
    text === notSureIn(edition) ? notSure : all.find(({ id }) => id === idOfChoice(text))?.text;
  for (const [at, question] of earlier.entries()) {
    const before = among(question.choices, at + 1);
    if (before) return { chosen: null, earlier: { question: question.heading, chosen: before } };
  }
  return { chosen: among(choices, earlier.length + 1) ?? null };
}
