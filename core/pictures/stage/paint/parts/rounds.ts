/** The latest round of consensus as it travels between the replicas, over the votes of all rounds so far. */
import { counted } from '../../../../text/count.ts';
import type { Box } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { distanceBetween, mix } from '../pen.ts';
import { arrowhead, baseline, centreOf, drawTag, middleOf, type Scene, writeFitting } from '../scene.ts';
import type { PartOf, StageRound } from '../../stage.ts';
import { hasHappened, type Instant } from '../../track.ts';
import type { PartKind } from './kind.ts';

/** The ballots keep their size up to this many rounds. */
const usualRounds = 16;
/** A lower room has only the ballots. */
const lowestRound = 140;

export const roundsPart: PartKind<PartOf<'rounds'>> = {
  draw: drawRounds,
  describe: (part, now) =>
    `${counted(part.rounds.filter(({ decided }) => hasHappened(decided, now)).length, 'rounds')} of consensus`,
  room: () => ({ weight: 5 }),
};

function drawRounds(scene: Scene, { replicas, rounds }: PartOf<'rounds'>, room: Box): void {
  const begun = rounds.filter(({ proposed }) => hasHappened(proposed, scene.now));
  const height = room.height < lowestRound ? room.height : room.height * 0.3;
  const above = { ...room, height: room.height - height - 4 };
  if (room.height >= lowestRound) drawRound(scene, replicas, begun.at(-1), above);
  drawBallots(scene, replicas, begun, { ...room, y: room.y + room.height - height, height });
}

function drawRound(scene: Scene, replicas: number, round: StageRound | undefined, room: Box): void {
  const { pen, now } = scene;
  const radius = Math.min(26, room.height / 9);
  const leader = round?.leader ?? 0;
  const head: Point = [middleOf(room), room.y + radius + 22];
  const followers = [...Array(replicas).keys()].filter((replica) => replica !== leader);
  const spotOf = (replica: number): Point => {
    const across = (followers.indexOf(replica) + 0.5) / followers.length;
    return replica === leader ? head : [room.x + room.width * (1.2 * across - 0.1), room.y + room.height - radius - 22];
  };
  for (const follower of followers) drawExchange(scene, round, follower, [head, spotOf(follower)], radius);
  for (const replica of [leader, ...followers]) {
    const [x, y] = spotOf(replica);
    const hasVoted = hasHappened(round?.votes[replica]?.stored, now);
    pen.layer();
    pen.dot(hasVoted ? 'ground holds' : 'paper', [x, y], radius);
    if (hasVoted) pen.tick('line round medium holds', [x, y], radius * 0.45);
    if (replica !== leader) pen.text('', [x, y + radius + 10], 'follower');
    else if (round) pen.text('', [x + radius + 5, y], 'leader', 13, 'start');
  }
  if (!round) return;
  const votes = round.votes.filter((vote) => hasHappened(vote.counted, now)).length;
  const isDecided = hasHappened(round.decided, now);
  const tally = `${votes} of ${replicas}`;
  const text = room.width < 170 ? `${tally} votes` : `${round.request}${isDecided ? ':' : '?'} ${tally} votes`;
  drawTag(scene, text, isDecided ? 'holds' : 'waits', [head[0], room.y + 9, 'middle']);
}

/** The request goes down one lane, and the vote comes back on the other. */
function drawExchange(
  scene: Scene,
  round: StageRound | undefined,
  follower: number,
  ends: [Point, Point],
  radius: number,
): void {
  const { pen, now } = scene;
  const [head, foot] = ends;
  const clear = (radius + 5) / distanceBetween(head, foot);
  const side = Math.sign(foot[0] - head[0]) * radius * 0.3;
  const spotAt = (share: number, shift: number): Point => {
    const [x, y] = mix(head, foot, share);
    return [x + shift, y];
  };
  function drawLeg(tone: string, from: Point, to: Point, sent?: Instant, arrived?: Instant): void {
    pen.line('wire dotted', from, to);
    if (!sent || !arrived || !hasHappened(sent, now)) return;
    const tip = mix(from, to, Math.min(1, (now.atMs - sent.atMs) / (arrived.atMs - sent.atMs || 1)));
    pen.line(`line ${tone}`, from, tip);
    arrowhead(scene, `fill ${tone}`, from, tip, 9);
  }
  const { stored, counted: heard } = round?.votes[follower] ?? {};
  drawLeg('calls', spotAt(clear, side), spotAt(1 - clear, side), round?.proposed, stored);
  drawLeg('holds', spotAt(1 - clear, -side), spotAt(clear, -side), stored, heard);
}

/** A column for each round, with a tick for each vote. */
function drawBallots(scene: Scene, replicas: number, rounds: readonly StageRound[], room: Box): void {
  const { pen, now, plan } = scene;
  const size = plan.sizes.name;
  const decided = counted(rounds.filter((round) => hasHappened(round.decided, now)).length, 'rounds');
  const lettering = { look: 'strong ink', size, width: room.width };
  writeFitting(
    scene,
    [`${decided} of consensus`, decided],
    [room.x + 2, baseline(room.y + size / 2 + 2, size)],
    lettering,
  );
  const pitch = room.width / Math.max(usualRounds, rounds.length);
  const top = room.y + size + 9;
  const height = Math.min(pitch * 1.3, (room.y + room.height - top) / replicas);
  for (const [place, { votes }] of rounds.entries()) {
    const ballot = { x: room.x + place * pitch + 1, y: top, width: pitch - 3, height: height * replicas };
    pen.rect('plate', ballot, 3);
    for (const [row, vote] of votes.entries()) {
      const at = centreOf({ ...ballot, y: top + row * height, height });
      if (hasHappened(vote.counted, now)) pen.tick('line round holds', at, Math.min(pitch, height) * 0.24);
    }
  }
}
