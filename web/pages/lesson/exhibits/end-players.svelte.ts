/** The players of an ending's runs, simulated and recorded. */
import { escaped } from '../../../../core/text/escaped.ts';
import { isTouched } from '../../../../lessons/kit/source/finished/pick.ts';
import type { RecordedTake } from '../../../../lessons/kit/source/finished/recorded-take.ts';
import type { EndRun, ReaderPick } from '../../../../lessons/kit/story/story.ts';
import { BeatPlayer } from '../../../player/beat-player.svelte.ts';
import { idleStatus } from '../../../player/beat-source.ts';
import { loadRecordedTake } from '../../../run/recorded-takes.ts';
import type { TakeSource } from '../../../run/takes.ts';
import { EndSource } from './end-source.ts';

/** The author's note describes only the run before any drag. */
export function simulatedRun(
  lesson: string,
  beat: string,
  { script, note }: EndRun,
  takes: TakeSource,
  pick: ReaderPick,
): EndSource {
  return new EndSource({
    lesson,
    beat,
    script,
    pick,
    async load(wanted) {
      const take = await takes(script, wanted);
      return { take, html: isTouched(wanted) ? escaped(take.verdict!.result) : note };
    },
  });
}

export function playerOf(source: EndSource): BeatPlayer {
  const player = new BeatPlayer(idleStatus);
  void player.load(source);
  return player;
}

/** An ending's run as it went on a real ZooKeeper. It starts loading at once. */
export class RecordedRun {
  readonly title: string;
  /** The result waits for the recording. */
  readonly note = '';
  readonly player: BeatPlayer;
  loaded = $state.raw<RecordedTake>();

  constructor(lesson: string, { title, note, script }: EndRun, takes: TakeSource) {
    const loading = loadRecordedTake(lesson, script);
    this.title = title;
    const load = async () => {
      // The page's own runs wait for the drawing's painter, which a recording needs too.
      [this.loaded] = await Promise.all([loading, takes(script, {})]);
      const { take } = this.loaded;
      // The numbers in a note are the simulation's.
      return { take, html: /\d/.test(note) ? escaped(take.verdict!.result) : note };
    };
    this.player = playerOf(new EndSource({ lesson, beat: '', script, pick: {}, load }));
  }
}
