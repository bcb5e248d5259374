import type { Box } from '../../../shapes/shape.ts';
import { cross, type Point } from '../../../shapes/canvas.ts';
import { divide } from '../divide.ts';
import { routeOf } from '../routes.ts';
import { arrowhead, baseline, centreOf, frameOf, type Scene, writeFitting } from '../scene.ts';
import type { PartOf, PollResult, StageVote } from '../../stage.ts';
import { type Instant, type Track, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

const resultSizes = { word: { roomy: 30, tight: 19 }, amount: { roomy: 44, tight: 28 } };

export const votesPart: PartKind<PartOf<'votes'>> = {
  draw: drawVotes,
  describe: votesWords,
  room: () => ({ weight: 4, growth: 40 }),
};

function votesWords({ votes, result = [] }: PartOf<'votes'>, now: Instant): string {
  const answers = votes.map(({ answer, isLost }) => {
    const heard = valueAt(answer, now);
    if (heard && !heard.isSilent) return heard.text;
    return valueAt(isLost, now) ? 'lost' : 'none';
  });
  const shown = valueAt(result, now);
  return `answers: ${answers.join(', ')}${shown ? `; ${shown.verb} ${shown.text}` : ''}`;
}

/** A circle for each replica's answer. With a result, each stands at the end of its wire. */
function drawVotes(scene: Scene, part: PartOf<'votes'>, room: Box): void {
  if (part.result && scene.plan.isAcross) return drawPoll(scene, part);
  const cells = divide(room, Array<number>(part.votes.length).fill(1), 0);
  const radius = Math.min(32, room.height / 2 - 1, cells[0]!.width / 2.4);
  for (const [index, vote] of part.votes.entries()) drawBallot(scene, vote, centreOf(cells[index]!), radius);
}

function drawPoll(scene: Scene, { owner, votes, result = [] }: PartOf<'votes'>): void {
  const card = frameOf(scene, owner);
  const isLeft = card.x < frameOf(scene, votes[0]!.node).x;
  const radius = scene.plan.isTight ? 14 : 22;
  // The circles sit on the card's edge. On its left, they keep clear of the name.
  const depth = isLeft ? 0 : -radius / 2;
  for (const vote of votes) {
    const [, y] = centreOf(frameOf(scene, vote.node));
    drawBallot(scene, vote, [isLeft ? card.x + card.width - depth : card.x + depth, y], radius);
    drawWireMarks(scene, owner, vote, radius);
    if (!scene.plan.isTight && isLate(vote, result, scene.now)) drawLateMark(scene, owner, vote, radius);
  }
  const shown = valueAt(result, scene.now);
  if (!shown) return;
  const width = card.width - depth - radius - 6;
  const [x, y] = [isLeft ? card.x + 4 + width / 2 : card.x + card.width - 4 - width / 2, centreOf(card)[1]];
  const largest = resultSizes[shown.text.length > 4 ? 'word' : 'amount'][scene.plan.isTight ? 'tight' : 'roomy'];
  // A long word shrinks to fit a narrow card. A bold letter is a little over half as wide as it is high.
  const size = Math.max(13, Math.min(largest, Math.floor(width / (0.64 * shown.text.length))));
  const look = `strong ${shown.tone === 'done' ? 'ink' : shown.tone}`;
  scene.pen.text('', [x, y - size / 2 - 10], shown.verb, scene.plan.isTight ? 13 : 17);
  writeFitting(scene, [shown.text], [x, baseline(y, size), 'middle'], { look, size, width });
  // On a phone, the circles are enough to show how many OKs there were.
  if (scene.plan.isTight && shown.tone !== 'holds') return;
  const lettering = { look: '', size: scene.plan.sizes.text, width };
  writeFitting(scene, [shown.basis], [x, y + size / 2 + 19, 'middle'], lettering);
}

/** Whether its answer arrived only after the result had been reported without it. */
function isLate({ answer }: StageVote, result: Track<PollResult>, now: Instant): boolean {
  const [atMs = 0, seq = 0] = result[0] ?? [];
  return valueAt(answer, { atMs, seq })?.isSilent === true && valueAt(answer, now)?.tone === 'holds';
}

function drawLateMark(scene: Scene, owner: string, { node }: StageVote, clear: number): void {
  const [, [x, y]] = routeOf(scene, node, owner);
  scene.pen.text('strong holds', [x + clear / 4, y + 14], 'OK, later', 15);
}

function drawBallot({ pen, now }: Scene, vote: StageVote, at: Point, radius: number): void {
  const answer = valueAt(vote.answer, now);
  pen.layer();
  pen.dot('backdrop', at, radius);
  pen.dot(answer ? `solid ${answer.tone}` : 'dashed', at, radius);
  pen.text('strong onpill', at, answer?.text ?? '', radius < 20 ? 13 : 19);
}

/** What has arrived after the write stays on the upper lane, and a lost answer on the lower. */
function drawWireMarks(scene: Scene, owner: string, vote: StageVote, clear: number): void {
  const { node, followUp, isLost, isMissed = [] } = vote;
  const { pen, now, plan } = scene;
  const size = plan.isTight ? 13 : 15;
  const sent = valueAt(followUp, now);
  if (sent) {
    const [from, [x, y], to] = routeOf(scene, owner, node);
    pen.line('line calls', [from[0] + clear, y], [to[0] - 6, y]);
    arrowhead(scene, 'fill calls', from, to, 9);
    const width = to[0] - from[0] - 4;
    const { verb, version } = sent;
    const texts = version === undefined ? [verb] : [`${verb} v${version}`, `v${version} again`, verb];
    writeFitting(scene, texts, [x + clear / 4, y - 9, 'middle'], { look: 'strong calls', size, width });
  } else if (valueAt(isMissed, now)) {
    const [from, [x, y], to] = routeOf(scene, owner, node);
    const lettering = { look: 'strong ink', size, width: to[0] - from[0] - 4 };
    cross(scene, 'line thick round ink', [x + clear / 4, y], 6);
    const isResent = valueAt(vote.answer, now)?.tone === 'holds';
    writeFitting(
      scene,
      isResent ? ['lost, then resent', 'resent'] : ['write lost', 'lost'],
      [x + clear / 4, y - 12, 'middle'],
      lettering,
    );
  }
  if (!valueAt(isLost, now)) return;
  const [, [x, y]] = routeOf(scene, node, owner);
  cross(scene, 'line thick round ink', [x + clear / 4, y], 6);
  pen.text('strong ink', [x + clear / 4, y + 17], 'OK lost', size);
}
