import { nameOf } from '../../../core/text/names.ts';
import { type Facts, watch } from '../../../lessons/how-locks-work/facts.ts';
import locks from '../../../lessons/how-locks-work/primer.ts';
import { withoutStory } from '../../../lessons/kit/source/open/bare-beat.ts';
import { BeatPlay } from '../../../lessons/kit/source/open/beat-play.ts';
import type { BeatControl } from '../../../lessons/kit/source/open/controls.ts';
import { definePrimer } from '../../../lessons/kit/source/open/primer.ts';
import { OpenRunSource } from '../../player/open-run.ts';
import type { RunEvent } from '../../player/run-source.ts';
import { yieldToInput } from '../../site/yield-to-input.ts';

const workers = ['ana', 'bo'];
/** The home page's visitors have less patience than a primer's. */
const speed = 1.5;
const tickMs = 200;
/** The run starts again before the report is full. */
const mostLines = 4;

const freezeOf = (worker: string): string => `freeze-${worker}`;
const freezes = workers.map((worker): [string, BeatControl] => [
  freezeOf(worker),
  { is: 'fault', label: 'Freeze', undo: 'Wake', at: worker, fault: { type: 'pause', process: worker } },
]);
const believers = ({ workers }: Facts): Facts['workers'] =>
  workers.filter(({ state }) => ['reading', 'editing', 'saving'].includes(state));

const { startMs: connectedMs = 0, ...setup } = locks.beats['lock']!;

/** The lock primer's two workers, of which either can be frozen. */
const primer = definePrimer<Facts>({
  ...locks,
  watch,
  controls: { ...locks.controls, ...Object.fromEntries(freezes) },
  conditions: {
    ...locks.conditions,
    twoHolders: (facts) => believers(facts).length > 1,
    overtaken: (facts, { nowMs }) =>
      believers(facts).some(({ state, sinceMs }) => state === 'editing' && sinceMs < (facts.savedMs ?? 0)) &&
      nowMs > facts.savedMs!,
  },
  numbers: { ...locks.numbers, editor: (facts) => facts.workers.find(({ state }) => state === 'editing')?.name ?? '' },
  beats: { hero: { ...setup, opening: undefined, cast: locks.cast! } },
});

/** Ana and Bo take turns under a lock. Whoever is frozen wakes once the other has saved, and that ends the run. */
export class HeroRun extends OpenRunSource {
  #frozen: string | undefined;

  constructor() {
    super(new BeatPlay(primer, withoutStory('hero')));
  }

  get isBroken(): boolean {
    return this.#frozen !== undefined;
  }

  /** What is going on, as HTML. */
  get reply(): string {
    if (this.#frozen === undefined) return '<b>Ana and Bo take turns.</b> A lock guards the report that they share.';
    const frozen = nameOf(this.#frozen);
    const other = nameOf(workers.find((worker) => worker !== this.#frozen)!);
    if (this.play.holds('lost'))
      return `<b>${frozen} woke, and erased ${other}’s line.</b> <a href="./two-holders.html">See why, and how to stop it</a>.`;
    return this.play.holds('twoHolders')
      ? `<b>Two holders.</b> ${other} has the lock, and ${frozen} doesn’t know.`
      : `<b>${frozen} is frozen, as in a long GC pause.</b> No heartbeats refill the session.`;
  }

  /** Does one slice of the way to where the holder has a copy of the report. @returns whether it has arrived. */
  approachCopy(): boolean {
    if (this.play.number('editor') !== '' || this.play.isOver) return true;
    this.#playFor(tickMs);
    return false;
  }

  /** Skips to where the holder has a copy of the report, so that the press shows its effect at once. */
  freezeHolder(): RunEvent {
    while (!this.approachCopy());
    this.#frozen = String(this.play.number('editor'));
    this.play.press({ control: freezeOf(this.#frozen), value: 1 });
    return { type: 'pressed' };
  }

  /** Begins where Ana has the lock, and Bo waits for it. */
  override restart(): RunEvent {
    this.#frozen = undefined;
    this.play.restart();
    while (!this.approachCopy());
    return { type: 'pressed' };
  }

  override open(): RunEvent {
    return { type: 'started' };
  }

  override advance(screenMs: number): RunEvent | undefined {
    // Play, pressed after the end, starts again.
    if (this.play.holds('lost') || (!this.isBroken && Number(this.play.number('lines')) > mostLines)) this.restart();
    this.#playFor(screenMs * speed);
    return this.play.holds('lost') ? { type: 'blocked' } : undefined;
  }

  /** For a figure that stands still: shows what the freeze leads to. */
  override settle(): RunEvent {
    while (this.isBroken && !this.play.holds('lost') && !this.play.isOver) this.#playFor(tickMs);
    return { type: 'moved' };
  }

  #playFor(byMs: number): void {
    const { play } = this;
    // The primer ignores the press of a worker that is busy.
    if (play.nowMs >= connectedMs) for (const worker of workers) play.press({ control: worker });
    if (this.#frozen && play.holds('overtaken')) play.press({ control: freezeOf(this.#frozen), value: 0 });
    play.seek(play.nowMs + Math.round(byMs));
  }
}

/** Goes to the run's first picture in slices, between which the page can respond. */
export async function startRun(): Promise<HeroRun> {
  await yieldToInput();
  const run = new HeroRun();
  do await yieldToInput();
  while (!run.approachCopy());
  return run;
}
