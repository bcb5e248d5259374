import type { Beat, Choice, EarlierQuestion, Story } from '../../../lessons/kit/story/story.ts';
import { idOfChoice } from '../../../lessons/kit/story/markdown.ts';
import { writeStored, readStored } from '../../storage/storage.ts';
import type { Figure, Lane } from '../../../core/frame/figure/figure.ts';
import type { Ahead } from '../../../core/frame/figure/plan.ts';

/** The answer of a reader who would rather be shown. */
export const notSure = 'Not sure';

/** Stored instead if the question has changed, to distinguish it from “Not sure” to the earlier question. */
const notSureAgain = 'not-sure-again';

/** @returns the index of the beat in which the run answers the question. */
export function answeredAt(beats: readonly Beat[]): number {
  const [ask] = beats;
  // Later beats may play the same run for another reason, and other runs have another outcome.
  const opening = beats.slice(0, 1 + beats.slice(1).findIndex(({ kind }) => kind !== 'watch'));
  const plays = opening.flatMap((beat, at) =>
    beat.kind === 'watch' && beat.run?.variant === ask?.run?.variant ? [{ at, restsMs: beat.restsMs }] : [],
  );
  const answeredMs = ask?.kind === 'ask' ? ask.answeredMs : undefined;
  const found = answeredMs === undefined ? undefined : plays.find(({ restsMs }) => restsMs >= answeredMs);
  return (found ?? plays.at(-1))?.at ?? -1;
}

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
    /** The last sentence of the heading. Limitation: a full stop in it, as in “2.5 s”, cuts it short. */
    question: /[^.!?]+\?$/.exec(ask?.heading ?? '')?.[0].trim() ?? '',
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

/**
 * What a question's figure shows of the future: a fault that starts now, and the question itself, over the lanes in
 * `box` or else the last lane. If that lane's state is already unknown (a session is timing out, a caller is waiting
 * for its answer, or its owner is dead), the question starts from then.
 */
export function upcomingParts(figure: Figure, nowMs: number, question: string, box?: readonly string[]): Ahead[] {
  const questioned = box ? figure.lanes.filter(({ id }) => box.includes(id)) : figure.lanes.slice(-1);
  const announced = figure.lanes.flatMap((lane) =>
    questioned.includes(lane) ? [] : faultAhead(lane, nowMs, figure.endMs),
  );
  // On a phone, one box across so many lanes would cover their names.
  if (questioned.length > 3) return [...announced, ...questioned.map(({ id }) => ({ lanes: [id], label: '?' }))];
  const fromMs = questioned.length === 1 ? unknownSince(figure, questioned[0]!, nowMs) : undefined;
  return [
    ...announced,
    { lanes: questioned.map(({ id }) => id), label: question, ...(fromMs !== undefined && { fromMs }) },
  ];
}

function faultAhead({ id, spans }: Lane, nowMs: number, endMs: number): Ahead[] {
  const fault = spans.find(({ look, fromMs }) => look === 'hatched' && Math.abs(fromMs - nowMs) < 1);
  const toMs = spans.findLast(({ look }) => look === 'hatched')?.toMs ?? 0;
  const length = toMs === endMs ? '' : ` for ${Math.round((toMs - nowMs) / 100) / 10} s`;
  return fault ? [{ lanes: [id], toMs, label: fault.says + length, announces: true }] : [];
}

function unknownSince(figure: Figure, { id, wedges, spans }: Lane, nowMs: number): number | undefined {
  const silence = wedges.find(({ fromMs, toMs, stoppedMs = toMs }) => fromMs < nowMs && stoppedMs > nowMs);
  const left = spans.find(({ look, fromMs, toMs }) => look === 'ghost' && fromMs + 1 < nowMs && toMs > nowMs);
  return left?.fromMs ?? silence?.fromMs ?? unansweredSince(figure, id, nowMs);
}

/** @returns since when a participant has been waiting for an answer from this lane. Not every message expects one. */
function unansweredSince({ lanes, arrows }: Figure, lane: string, nowMs: number): number | undefined {
  const answers = arrows.flatMap(({ from, arrivedMs }) => (from === lane && arrivedMs !== null ? [arrivedMs] : []));
  const lastMs = Math.max(0, ...answers.filter((atMs) => atMs <= nowMs));
  const waits = (id: string) =>
    lanes
      .find((lane) => lane.id === id)
      ?.spans.some(({ tone, fromMs, toMs }) => tone === 'waits' && fromMs < nowMs && toMs >= nowMs);
  return arrows.find(({ from, to, sentMs }) => to === lane && sentMs >= lastMs && sentMs < nowMs && waits(from))
    ?.sentMs;
}
