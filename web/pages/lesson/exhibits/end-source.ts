import { currentCaptions } from '../../../../lessons/kit/source/finished/current-captions.ts';
import { withDragged } from '../../../../lessons/kit/source/finished/pick.ts';
import type { Take } from '../../../../lessons/kit/source/finished/take.ts';
import { gradeMarks } from '../../../../lessons/kit/story/grade-marks.ts';
import type { BeatScript, ReaderPick } from '../../../../lessons/kit/story/story.ts';
import {
  type BeatBookmark,
  type BeatPress,
  type BeatSource,
  type BeatStatus,
  idleStatus,
} from '../../../player/beat-source.ts';
import { FinishedRun } from '../../../player/finished-run.ts';
import type { LinkedMoment } from '../../../player/pick-link.ts';
import type { RunChange, RunEvent, RunFrame } from '../../../player/run-source.ts';
import { SerialQueue } from '../../../player/serial-queue.ts';
import { linkToTake } from '../../../player/take-link.ts';

interface EndOptions {
  lesson: string;
  /** The ending's id. */
  beat: string;
  script: BeatScript;
  pick: ReaderPick;
  /** @returns the run, and how it ends as HTML. */
  load: (pick: ReaderPick) => Promise<{ take: Take; html: string }>;
}

/** One run of an ending. It opens on its proof frame, and so does each run that a drag brings. */
export class EndSource implements BeatSource {
  readonly #options: EndOptions;
  readonly #simulations = new SerialQueue();
  #pick: ReaderPick;
  #shown: { take: Take; html: string; run: FinishedRun } | undefined;

  constructor(options: EndOptions) {
    this.#options = options;
    this.#pick = options.pick;
  }

  /** One run is simulated at a time, and the next is for wherever the handle is by then. */
  open(): RunChange {
    const pick = this.#pick;
    return this.#simulations.add(async () => {
      if (this.#pick !== pick) return undefined;
      const { take, html } = await this.#options.load(pick);
      this.#shown = { take, html, run: new FinishedRun({ ...take, stops: [] }) };
      return this.settle();
    });
  }

  frame(isStill: boolean): RunFrame | undefined {
    return this.#shown?.run.frame(isStill);
  }

  advance(screenMs: number): RunEvent | undefined {
    return this.#shown!.run.advance(screenMs);
  }

  settle(): RunEvent {
    return this.#shown!.run.settle();
  }

  step(by: 1 | -1): RunEvent {
    return this.#shown!.run.step(by);
  }

  skip(): RunEvent {
    return this.#shown!.run.skip();
  }

  seek(atMs: number): RunEvent {
    return this.#shown!.run.seek(atMs);
  }

  get moment(): LinkedMoment | undefined {
    return this.#shown?.run.moment;
  }

  goToLinked(moment: LinkedMoment): RunEvent {
    return this.#shown!.run.goToLinked(moment);
  }

  restart(): RunChange {
    return this.#shown?.run.restart();
  }

  status(): BeatStatus {
    if (!this.#shown) return idleStatus;
    const { take, html, run } = this.#shown;
    const captions = currentCaptions(take.captions, (moment) => run.screenMsUntil(moment) <= 0);
    return { ...idleStatus, captions, value: take.value, verdict: { html, mark: gradeMarks[take.verdict!.grade] } };
  }

  press(press: BeatPress): RunChange {
    if (press.is === 'scrub') return this.#shown?.run.scrub(press.progress);
    if (press.is !== 'drag') return undefined;
    this.#pick = withDragged(this.#options.script, this.#pick, press.value);
    return this.open();
  }

  bookmark(): BeatBookmark {
    const { lesson, beat, script } = this.#options;
    return { explore: linkToTake(lesson, this.#shown?.take ?? script, this.#shown?.run.atMs ?? 0, beat) };
  }
}
