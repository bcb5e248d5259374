import { positionAt, type StagePosition } from '../../core/pictures/stage/paint/playback.ts';
import type { Stage } from '../../core/pictures/stage/stage.ts';
import { hasHappened } from '../../core/pictures/stage/track.ts';
import { FinishedRun } from '../player/finished-run.ts';
import type { RunEvent, RunFrame } from '../player/run-source.ts';

/** How long playback rests on a step, for its sentence to be read. */
const readingMs = { least: 600, perLetter: 35 };

/** A finished run as the debugger plays it: it rests on every step, and its cursor can stand on any record, or after the last. */
export class SteppedRun extends FinishedRun {
  readonly #stage: Stage;
  /** Where exactly the cursor has been put. Playback starts from the step before. */
  #place: { position: StagePosition; atMs: number } | undefined;
  #isSingleStep = false;

  constructor(stage: Stage) {
    super({ stage });
    this.#stage = stage;
  }

  /** A step that is interrupted is shown at rest, where its messages can be pressed. */
  override frame(isStill: boolean): RunFrame {
    const frame = super.frame(isStill);
    const step = this.currentStep;
    const atRest = { position: { step }, atMs: this.#stage.steps[step]!.atMs };
    return { ...frame, ...(isStill && atRest), ...this.#place };
  }

  override advance(screenMs: number): RunEvent | undefined {
    this.#place = undefined;
    if (!this.isStepping) {
      this.#isSingleStep = false;
      super.step(1);
    }
    const event = super.advance(screenMs);
    if (event?.type !== 'moved' || this.#isSingleStep) return event;
    const { text } = this.#stage.steps[this.currentStep]!;
    return { type: 'sentenceReached', readingMs: readingMs.least + readingMs.perLetter * text.length };
  }

  override settle(): RunEvent {
    this.#place = undefined;
    return super.settle();
  }

  /** From between two steps, back is the earlier one. */
  override step(by: 1 | -1): RunEvent {
    if (by < 0 && this.#place?.position.atMs !== undefined) return this.restAt({ step: this.currentStep });
    this.#place = undefined;
    this.#isSingleStep = true;
    return super.step(by);
  }

  /** @param seq the last record at that time that has happened; by default, all have. */
  override seek(atMs: number, seq = Infinity): RunEvent {
    if (!Number.isFinite(atMs)) return this.restAt({ step: atMs });
    // A timeline may go on after the last step.
    if (hasHappened(this.#stage.steps.at(-1), { atMs, seq })) return this.restAt({ step: Infinity }, atMs);
    return this.restAt(positionAt(this.#stage, atMs, seq));
  }

  override restart(): RunEvent {
    return this.restAt({ step: 0 });
  }

  /** @param wanted a step beyond either end leads to that end. */
  restAt(wanted: StagePosition, atMs?: number): RunEvent {
    const { steps } = this.#stage;
    const step = Math.max(0, Math.min(steps.length - 1, wanted.step));
    const position = step === wanted.step ? wanted : { step };
    this.#place = { position, atMs: atMs ?? position.atMs ?? steps[step]!.atMs };
    return this.goToStep(step);
  }
}
