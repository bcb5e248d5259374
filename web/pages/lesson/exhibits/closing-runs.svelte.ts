/** The state of a lesson's closing picture: two runs that share one handle, and their recordings from a real ZooKeeper. */
import { draggedValue, isTouched, withDragged } from '../../../../lessons/kit/source/finished/pick.ts';
import type { EndRun, ReaderPick } from '../../../../lessons/kit/story/story.ts';
import type { BeatPlayer } from '../../../player/beat-player.svelte.ts';
import { formatMoment, formatPick, momentInLink, parsePick } from '../../../player/pick-link.ts';
import { recordingUrl } from '../../../run/recorded-takes.ts';
import type { TakeSource } from '../../../run/takes.ts';
import type { Interaction, InteractionStart } from '../interaction.ts';
import { playerOf, RecordedRun, simulatedRun } from './end-players.svelte.ts';
import { EndSource } from './end-source.ts';

export class ClosingRuns implements Interaction {
  readonly isDone = true;
  players = $state.raw<BeatPlayer[]>([]);
  /** Empty while the simulation is shown. */
  recordings = $state.raw<RecordedRun[]>([]);
  /** The runs' controls are shown. */
  isOpen = $state(false);
  readonly recorded: readonly EndRun[];
  #pick = $state.raw<ReaderPick>({});
  readonly #lesson: string;
  readonly #id: string;
  readonly #runs: readonly EndRun[];
  readonly #source: TakeSource;

  constructor(lesson: string, { id, runs }: { id: string; runs: readonly EndRun[] }, source: TakeSource) {
    this.#lesson = lesson;
    this.#id = id;
    this.#runs = runs;
    this.#source = source;
    this.recorded = runs.filter(({ script }) => recordingUrl(lesson, script));
  }

  /** Where the handle stands. */
  get value(): number | undefined {
    return draggedValue(this.#runs[0]!.script, this.#pick) ?? this.players[0]?.status.value;
  }

  /** The reader's drag, and the moment of each run on screen: `value=20&at-1=end&at-2=4100`. */
  get query(): string {
    const moments = this.#shownPlayers.map(({ source, frame }, at) => {
      const moment = frame && source instanceof EndSource && source.moment;
      return moment ? formatMoment(moment, `-${at + 1}`) : '';
    });
    return [formatPick(this.#pick), this.recordings.length > 0 ? 'recorded' : '', ...moments].filter(Boolean).join('&');
  }

  get explore(): string | undefined {
    const player = this.players.at(-1);
    return player?.frame && !player.isPlaying ? player.source?.bookmark().explore : undefined;
  }

  open({ query }: InteractionStart): void {
    this.#pick = { ...parsePick(this.#runs[0]!.script, query), option: undefined };
    this.players = this.#runs.map((run) =>
      playerOf(simulatedRun(this.#lesson, this.#id, run, this.#source, this.#pick)),
    );
    this.#showRecordings(new URLSearchParams(query).has('recorded'));
    this.isOpen = isTouched(this.#pick) || this.recordings.length > 0;
    for (const [at, player] of this.#shownPlayers.entries()) {
      const moment = momentInLink(query, `-${at + 1}`);
      if (!moment || moment.atMs === Infinity) continue;
      this.isOpen = true;
      player.act((source) => (source instanceof EndSource ? source.goToLinked(moment) : undefined));
    }
  }

  setActive(isActive: boolean): void {
    if (!isActive) this.#pause();
  }

  drag(value: number): void {
    this.#pick = withDragged(this.#runs[0]!.script, this.#pick, value);
    for (const player of this.players) player.press({ is: 'drag', value, isReleased: false });
  }

  /** Shows these runs with their controls. A second press hides the controls, unless a recording has failed to load. */
  toggle(runs: 'simulated' | 'recorded'): void {
    const isShown = this.isOpen && (runs === 'recorded') === this.recordings.length > 0;
    this.isOpen = !isShown || this.recordings.some(({ player }) => player.state === 'failed');
    this.#showRecordings(this.isOpen && runs === 'recorded');
  }

  // Both runs rest on their results, so there is nothing left to show.
  showMe(): void {}
  advance(): void {}
  conclude(): void {}

  get #shownPlayers(): BeatPlayer[] {
    return this.recordings.length > 0 ? this.recordings.map(({ player }) => player) : this.players;
  }

  #showRecordings(isShown: boolean): void {
    this.#pause();
    this.recordings = isShown ? this.recorded.map((run) => new RecordedRun(this.#lesson, run, this.#source)) : [];
  }

  #pause(): void {
    for (const player of this.#shownPlayers) if (player.isPlaying) player.pause();
  }
}
