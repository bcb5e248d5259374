/** What a primer's figure says at the instant on screen. */
import { escaped } from '../../../../core/text/escaped.ts';
import type { LiveBeat } from '../../../../lessons/kit/story/live-beats.ts';
import type { Choice } from '../../../../lessons/kit/story/story.ts';
import type { BeatPlayer } from '../../../player/beat-player.svelte.ts';
import { dated } from '../../../player/open-status.ts';
import type { Speech } from './figure-words.ts';

export function primerSpeechOf(player: BeatPlayer): Speech {
  const { question, status } = player;
  const { isAsking, isAnswerShown, goals, verdict } = status;
  if (isAsking) return { task: question!.html };
  const task = goals.find(({ isMet }) => !isMet)?.html;
  if (!verdict) return { news: newsOf(player), task };
  const choices = isAnswerShown ? question?.choices : undefined;
  const html = withGuess(
    verdict.html,
    choices,
    choices?.find(({ text }) => text === question!.chosen),
  );
  return { html, mark: verdict.mark, task: verdict.isMiss ? undefined : task };
}

/** @returns the longest things that it may come to say. */
export function allPrimerSpeechOf({ ask, goals, replies }: LiveBeat): Speech[] {
  return [
    { task: ask?.html },
    ...goals.flatMap(({ html, misses }) => [
      { task: html, news: ''.padEnd(80, 'news ') },
      ...misses.map((miss) => ({ html: miss.html })),
    ]),
    ...replies.flatMap(({ html }) =>
      [undefined, ...(ask?.choices ?? [])].map((guess) => ({
        html: withGuess(dated(html, '00 s'), ask?.choices, guess),
      })),
    ),
  ];
}

function newsOf({ state, frame, status: { isTouched, isDone, controls } }: BeatPlayer): string | undefined {
  if (state === 'waiting' && !isDone && controls.some(({ isNeeded }) => isNeeded))
    return isTouched ? 'The clock is waiting for you.' : undefined;
  // The members of a crowd change too often for a sentence about one of them to be read.
  const isBusy = state === 'playing' && frame?.stage.boxes.some(({ kind }) => kind === 'crowd');
  const news = isTouched && !isBusy && frame?.news();
  const hint = state === 'waiting' && !isDone && 'Press Play to go on.';
  return escaped([news, hint].filter(Boolean).join(' '));
}

function withGuess(html: string, choices: readonly Choice[] | undefined, guess: Choice | undefined): string {
  const right = choices?.find((choice) => choice.right);
  if (!right) return html;
  const wrong = guess && `You guessed “${escaped(guess.text)}”.`;
  const judgement = guess?.right ? 'You guessed right.' : (wrong ?? `The answer is “${escaped(right.text)}”.`);
  return `${html} <small><b>${judgement}</b> ${(guess ?? right).reply}</small>`;
}
