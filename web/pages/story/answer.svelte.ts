import type { Choice, EarlierQuestion, Story } from '../../../lessons/kit/story/story.ts';
import { idOfChoice } from '../../../lessons/kit/story/markdown.ts';
import { writeStored, readStored } from '../../storage/storage.ts';

/** The answer of a reader who would rather be shown. */
export const notSure = 'Not sure';

/** Stored instead if the question has changed, to distinguish it from “Not sure” to the earlier question. */
const notSureAgain = 'not-sure-again';

export type QuestionState = ReturnType<typeof createAnswer>;

/** The reader's answer to a story's question, stored on their device. */
export function createAnswer({ id, beats, earlier }: Story) {
  const key = `said:${id}/story`;
  const ask = beats.find((beat) => beat.kind === 'ask');
  const choices = ask?.choices ?? [];
  const stored = readAnswer(readStored(key), choices, earlier);
  let chosen = $state(stored.chosen);

  return {
    get chosen() {
      return chosen;
    },
    /** Their answer to the lesson's earlier question, until they answer the current one. */
    get earlier() {
      return chosen === null ? stored.earlier : undefined;
    },
    /** The story's reply; for a reader who wasn't sure, the right answer. */
    get reply(): ChoiceReply | null {
      const choice = ask?.choices.find(({ text, right }) => (chosen === notSure ? right : text === chosen));
      if (!choice) return null;
      return chosen === notSure
        ? { lead: `The answer: ${choice.text}`, reply: choice.reply, right: true }
        : replyTo(choice);
    },
    choose(answer: string): void {
      chosen = answer;
      writeStored(key, choices.find(({ text }) => text === answer)?.id ?? (earlier ? notSureAgain : notSure));
    },
  };
}

type ChoiceReply = Pick<Choice, 'reply' | 'right'> & { lead: string };

export function replyTo({ text, reply, right }: Choice): ChoiceReply {
  return { lead: `You said: ${text}`, reply: `${right ? 'Right' : 'No'}. ${reply}`, right };
}

/** @param text the stored answer: a choice's id, or its text as early releases stored it. */
export function readAnswer(
  text: string | null,
  choices: EarlierQuestion['choices'],
  earlier: readonly EarlierQuestion[] = [],
): { chosen: string | null; earlier?: { question: string; chosen: string } } {
  if (text === null) return { chosen: null };
  const among = (all: typeof choices) =>
    text === notSure ? notSure : all.find(({ id }) => id === idOfChoice(text))?.text;
  for (const question of earlier) {
    const before = among(question.choices);
    if (before) return { chosen: null, earlier: { question: question.heading, chosen: before } };
  }
  return { chosen: text === notSureAgain ? notSure : (among(choices) ?? null) };
}
