import type { Box } from '../figure/shape.ts';
import { divide } from './plan.ts';
import { centreOf, type Scene } from './scene.ts';
import type { PartOf } from './stage.ts';
import { valueAt } from './track.ts';

const ballots = {
  waiting: ['dashed', ''],
  OK: ['solid holds', 'OK'],
  no: ['solid done', 'no'],
  none: ['solid doubtful', '?'],
} as const;

/** A circle for each replica's answer, in the order of the replicas. */
export function drawVotes({ pen, now }: Scene, { votes }: PartOf<'votes'>, room: Box): void {
  const cells = divide(room, Array<number>(votes.length).fill(1), 0);
  const radius = Math.min(32, room.height / 2 - 1, cells[0]!.width / 2.4);
  for (const [index, vote] of votes.entries()) {
    const [look, text] = ballots[valueAt(vote, now) ?? 'waiting'];
    const at = centreOf(cells[index]!);
    pen.dot(look, at, radius);
    pen.text('strong onpill', at, text, radius < 20 ? 13 : 19);
  }
}
