/** Each request to the cluster is a ballot between the two rows. The holder's row shows what it waits for them. */
import { counted } from '../../../text/count.ts';
import type { Box } from '../../shapes/shape.ts';
import type { Point } from '../../shapes/canvas.ts';
import { drawCard } from '../../stage/paint/draw-card.ts';
import { drawPanel } from '../../stage/paint/draw-panel.ts';
import { polar } from '../../stage/paint/pen.ts';
import { roomsOf } from '../../stage/paint/rooms.ts';
import { boxesOfKind, centreOf, type DrawBoxes, frameOf, type Scene } from '../../stage/paint/scene.ts';
import type { PanelBox, StageRound } from '../../stage/stage.ts';
import { hasHappened } from '../../stage/track.ts';
import { type LeaseRounds, type LeaseTerm, nameOf } from './data.ts';
import {
  drawTerm,
  drawTracks,
  drawWrites,
  type LeaseChart,
  leaseChartOf,
  lengthOf,
  stretchOf,
  tenths,
  writeIn,
} from './lease-chart.ts';

/** With more rounds than this, there is no room to name each. */
const mostNamed = 4;

export function drawLeaseRounds(scene: Scene, board: LeaseRounds, drawBoxes: DrawBoxes): void {
  const { stage, now } = scene;
  const chart = leaseChartOf(scene, board, board.waits[0]?.fromMs ?? 0);
  const begun = board.rounds.filter(({ proposed }) => hasHappened(proposed, now));
  drawBoxes(boxesOfKind(stage, 'panel'), (own, panel) => {
    drawPanel(own, panel);
    if (panel.id === board.server) drawReplicas(own, panel, board.replicas, begun.at(-1));
  });
  drawBoxes(boxesOfKind(stage, 'card'), drawCard);
  drawTracks(scene, chart);
  for (const term of board.granted) drawHolding(scene, chart, board, term, 'server');
  for (const term of board.counted) drawHolding(scene, chart, board, term, 'holder');
  for (const { fromMs, toMs } of board.waits)
    scene.pen.rect('fill waits', stretchOf(chart, chart.rows.holder, fromMs, Math.min(toMs, now.atMs)), 2);
  for (const round of begun) drawBallot(scene, chart, round, board.rounds.length <= mostNamed);
  drawWrites(scene, chart, board.writes, () => chart.rows.holder);
  drawTotals(scene, chart, board);
}

/** The replicas in a ring, each ticked once it has stored the latest request. */
function drawReplicas(scene: Scene, panel: PanelBox, replicas: number, round: StageRound | undefined): void {
  const { pen, now } = scene;
  const { body, foot } = roomsOf(scene, panel);
  const reach = Math.min(body.width, body.height) * 0.33;
  const [x, y] = centreOf(body);
  const spots = Array.from({ length: replicas }, (_, place) => polar([x, y + reach / 4], reach, place / replicas));
  pen.line('wire', ...spots, spots[0]!);
  pen.layer();
  for (const [replica, spot] of spots.entries()) {
    const hasStored = hasHappened(round?.votes[replica]?.stored, now);
    pen.dot(hasStored ? 'ground calls' : 'paper', spot, reach * 0.5);
    if (hasStored) pen.tick('line round calls', spot, reach * 0.22);
  }
  pen.text('', centreOf(foot), counted(replicas, 'servers'));
}

function drawHolding(
  scene: Scene,
  chart: LeaseChart,
  board: LeaseRounds,
  term: LeaseTerm,
  side: 'server' | 'holder',
): void {
  if (term.fromMs > scene.now.atMs) return;
  const row = chart.rows[side];
  if (board.termMs === undefined) {
    const held = { ...term, dueMs: [], toMs: Math.min(term.toMs, scene.now.atMs) };
    drawTerm(scene, chart, held, row);
    return;
  }
  const length = lengthOf(scene, term);
  const whose = side === 'server' ? `${nameOf(scene, term.who)}’s lease` : 'countdown';
  writeIn(scene, [`${whose}: ${length}`, length], drawTerm(scene, chart, term, row));
}

function drawBallot(scene: Scene, { rows, xOf, area }: LeaseChart, round: StageRound, isNamed: boolean): void {
  const { pen, now } = scene;
  const x = xOf(round.proposed.atMs);
  if (x <= area.x) return;
  const top = rows.server.y + rows.server.height;
  const y = (top + rows.holder.y) / 2;
  pen.line('line thinly calls', [x, top], [x, rows.holder.y]);
  const votes = round.votes.map(({ stored }) => hasHappened(stored, now));
  drawVotes(scene, [x, y], votes);
  if (!isNamed) return;
  // On a phone, a renewal's name needs a line of its own. The release may follow closely, so that name is on the left.
  if (round.request === 'renew')
    pen.text('calls', [x - 9, y - (scene.plan.isTight ? 16 : 0)], round.request, 13, 'end');
  else pen.text('calls', [x + 9, y], round.request, 13, 'start');
}

/** A column with a dot for each replica, which is filled once it has stored the request. */
function drawVotes({ pen, plan }: Scene, [x, y]: Point, votes: readonly boolean[]): void {
  const radius = plan.isTight ? 2.2 : 4.5;
  const pitch = 2 * radius + 2;
  pen.layer();
  for (const [replica, hasStored] of votes.entries())
    pen.dot(hasStored ? 'fill calls' : 'paper', [x, y + (replica - (votes.length - 1) / 2) * pitch], radius);
}

/** The two costs so far, each beside the mark that stands for it above. */
function drawTotals(scene: Scene, { area }: LeaseChart, board: LeaseRounds): void {
  const { pen, now, plan } = scene;
  const holder = frameOf(scene, board.holder);
  const top = holder.y + holder.height;
  const y = (top + area.y + area.height) / 2 + 2;
  const size = plan.isTight ? 15 : 24;
  const left = plan.isTight ? holder.x : area.x;
  const middle = left + (area.x + area.width - left) * 0.42;
  const rounds = board.rounds.filter(({ decided }) => hasHappened(decided, now)).length;
  const waitedMs = board.waits.reduce(
    (sum, { fromMs, toMs }) => sum + Math.max(0, Math.min(toMs, now.atMs) - fromMs),
    0,
  );
  const swatch: Box = { x: middle, y: y - size * 0.55, width: size * 0.6, height: size * 1.1 };
  drawVotes(scene, [left + 6, y], Array<boolean>(board.replicas).fill(true));
  pen.text('strong calls', [left + size * 0.9, y], counted(rounds, 'rounds'), size, 'start');
  pen.rect('fill waits', swatch, 2);
  pen.text('strong waits', [middle + size, y], `${tenths(waitedMs)} of waiting`, size, 'start');
}
