import type { Box } from '../figure/shape.ts';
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
  const [x, y] = centreOf(room);
  const radius = Math.min(28, room.height / 2 - 1, room.width / votes.length / 2.6);
  for (const [index, vote] of votes.entries()) {
    const [look, text] = ballots[valueAt(vote, now) ?? 'waiting'];
    const at = [x + (index - (votes.length - 1) / 2) * radius * 2.6, y] as const;
    pen.dot(look, at, radius);
    pen.text('strong onpill', at, text, radius < 20 ? 13 : 19);
  }
}
