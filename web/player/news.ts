import type { ChartGraph } from '../../core/pictures/statechart/chart.ts';
import { latestChange } from '../../core/pictures/statechart/running/live.ts';
import { indexAt, instantAt } from '../../core/pictures/stage/track.ts';
import type { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';

/** @returns a sentence about the latest change of state: the charted machine's, or else a box's, unless a process has stopped since. */
export function newsOf({ stage, nowMs }: BeatPlay, chart: ChartGraph | undefined): string {
  const now = instantAt(nowMs);
  const change = chart && latestChange(chart, stage, now);
  const stops = stage.boxes.flatMap(({ name, condition }) => {
    const [atMs = 0, , value] = condition[indexAt(condition, now)] ?? [];
    return value ? [{ atMs, text: `${name}: ${value}.` }] : [];
  });
  const changes = stage.boxes.flatMap((box) => {
    const [atMs = 0, , status] = ('status' in box && box.status[indexAt(box.status, now)]) || [];
    return status?.text ? [{ atMs, text: `${box.name}: ${status.text}.` }] : [];
  });
  return [...stops, ...(change ? [change] : changes)].sort((a, b) => b.atMs - a.atMs)[0]?.text ?? '';
}
