import { prefersReducedMotion } from 'svelte/motion';
import { notSure, type QuestionState } from './answer.svelte.ts';
import type { BeatPress, BeatSource, BeatStatus } from './beat-source.ts';
import { Player } from './player.svelte.ts';
import { reuseUnchanged } from './reuse-unchanged.ts';

/** More than the sentences and moves between any question and its answer. */
const mostSkips = 12;

/** The player of a beat: it adds the story's words and the reader's presses. */
export class BeatPlayer extends Player<BeatSource> {
  status: BeatStatus;
  readonly firstStatus: BeatStatus;
  readonly question: QuestionState | undefined;
  /** Most frames change no words, and a drag changes few. */
  readonly #reuse = reuseUnchanged<BeatStatus>();
  #hasGuessed = false;
  #isRevealed = false;

  /** @param status what to show until the source has loaded. */
  constructor(status: BeatStatus, question?: QuestionState) {
    super();
    this.status = $state.raw(status);
    this.firstStatus = status;
    this.question = question;
  }

  press(press: BeatPress): void {
    this.interrupt((source) => source.press(press));
  }

  pressControl(id: string, value?: number): void {
    const isPaused = this.state === 'paused' || (prefersReducedMotion.current && !this.isPlaying);
    this.press({ is: 'control', id, value, isPaused });
  }

  answer(text: string): void {
    this.#hasGuessed = true;
    this.question?.choose(text);
    this.press({ is: 'answer' });
  }

  /** What a digit presses: an answer, or else a remedy. */
  pressNth(index: number): void {
    const choice = this.status.isAsking ? this.question?.choices[index] : undefined;
    if (choice) this.answer(choice.text);
    else if (this.status.options?.[index]) this.press({ is: 'option', index });
  }

  /** Takes the next step towards the beat's goals: it skips ahead in a run that is under way, or else makes the next move. */
  showMe(): void {
    this.act((source) => {
      const { isUnderWay, isAsking, isDone } = this.status;
      this.#hasGuessed ||= isAsking;
      if (isAsking && !this.question?.chosen) this.question?.choose(notSure);
      if (isUnderWay && !isAsking) return source.skip();
      return isDone && !isAsking ? undefined : source.press({ is: 'showMe' });
    });
  }

  /** The beat has a question whose answer the reader has yet to see. */
  get owesAnswer(): boolean {
    const { isAsking, isAnswerShown, isDone, problem } = this.status;
    const isOpen = isAsking || (this.#hasGuessed && !isAnswerShown && !isDone);
    return isOpen && !this.#isRevealed && !problem && this.state !== 'failed';
  }

  /** Finishes the run that answers the question. The next press goes on, even if that run is still loading. */
  reveal(): void {
    this.#isRevealed = true;
    this.#skipToAnswer(mostSkips);
  }

  #skipToAnswer(skipsLeft: number): void {
    this.act(() => {
      if (this.status.isAnswerShown || skipsLeft === 0) return undefined;
      this.showMe();
      this.#skipToAnswer(skipsLeft - 1);
      return undefined;
    });
  }

  protected override refresh(): void {
    super.refresh();
    const status = this.#reuse(this.source?.status() ?? this.status);
    // The next goal may need the reader to act in time.
    if (currentGoal(status) !== currentGoal(this.status)) this.isFast = false;
    this.status = status;
  }
}

function currentGoal({ goals }: BeatStatus): string | undefined {
  return goals.find(({ isMet }) => !isMet)?.html;
}
