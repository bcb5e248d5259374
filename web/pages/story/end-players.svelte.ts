/** The players of an ending's runs, simulated and recorded. */
import { escaped } from '../../../core/text/escaped.ts';
import { isTouched } from '../../../lessons/kit/source/finished/pick.ts';
import type { RecordedTake } from '../../../lessons/kit/source/finished/recorded-take.ts';
import type { Take } from '../../../lessons/kit/source/finished/take.ts';
import type { BeatScript, EndRun, StagedBeat } from '../../../lessons/kit/story/story.ts';
import { BeatPlayer } from '../../player/beat-player.svelte.ts';
import { Experiment } from '../../player/experiment.ts';
import { experimentStatus } from '../../player/experiment-status.ts';
import { loadRecordedTake } from '../../run/recorded-takes.ts';
import { recordingsOf } from '../../run/recordings.ts';
import type { TakeSource } from '../../run/takes.ts';

/** @returns a player that opens on the run's proof frame. The author's note describes only the run before any drag. */
export function endPlayer(lesson: string, { script, note }: EndRun, takes: TakeSource): BeatPlayer {
  return watch(script, lesson, async (_, pick) => {
    const take = await takes(script, pick);
    return withResult(take, isTouched(pick) ? escaped(take.verdict!.result) : note);
  });
}

/** A lesson's recordings, of which one is on the stage. */
export class Recordings {
  /** Those that the ending also simulates come first. */
  readonly variants: string[];
  variant = $state('');
  player = $state.raw<BeatPlayer>();
  /** The latest to have loaded. */
  loaded = $state.raw<RecordedTake>();
  readonly #lesson: string;
  readonly #runs: readonly EndRun[];
  readonly #urls: ReadonlyMap<string, string>;

  constructor(lesson: string, runs: readonly EndRun[]) {
    this.#lesson = lesson;
    this.#runs = runs;
    this.#urls = recordingsOf(lesson);
    this.variants = [...this.#urls.keys()].sort((a, b) => Number(!this.#runOf(a)) - Number(!this.#runOf(b)));
  }

  /** It makes a recording like the one on the stage. */
  get command(): string {
    return `npx zootrope run ${this.#lesson}/${this.variant} --on 127.0.0.1:2181 --out real.ndjson`;
  }

  titleOf(variant: string): string {
    return this.#runOf(variant)?.title ?? this.loaded?.titles[variant] ?? '…';
  }

  show(variant: string): void {
    const lesson = this.#lesson;
    const { script } = this.#runOf(variant) ?? this.#runs[0]!;
    const loading = loadRecordedTake(lesson, this.#urls.get(variant)!, script);
    const takes = async (): Promise<Take> => {
      const loaded = await loading;
      if (this.variant === variant) this.loaded = loaded;
      return withResult(loaded.take, `<strong>Recorded:</strong> ${escaped(loaded.says.recorded)}`);
    };
    this.variant = variant;
    this.player = watch({ ...script, fault: undefined, drag: undefined }, lesson, takes);
  }

  #runOf(variant: string): EndRun | undefined {
    return this.#runs.find(({ script }) => script.variant === variant);
  }
}

function watch(script: BeatScript, lesson: string, takes: TakeSource): BeatPlayer {
  const beat: StagedBeat = { kind: 'watch', id: '', step: '', heading: '', html: '', show: 'nothing', script };
  const player = new BeatPlayer(experimentStatus(beat));
  void player.load(new Experiment(beat, { lesson, takes, isAtRest: true }));
  return player;
}

/** The result is also the run's one sentence, because a run without sentences is hurried to its verdict. */
function withResult(take: Take, html: string): Take {
  return {
    ...take,
    stops: [{ ...take.until, at: 'the end', html, look: [], isAhead: false }],
    verdict: { ...take.verdict!, reply: html },
  };
}
