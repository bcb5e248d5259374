/** A client's own side of its session. */
import { formatDuration } from '../../../../text/duration.ts';
import { type Box, px } from '../../../shapes/shape.ts';
import { cross, type Point } from '../../../shapes/canvas.ts';
import { closeUpOf, hasBeenCut } from '../close-up.ts';
import { stack } from '../divide.ts';
import { drawRefillingDial, largestRadius } from '../draw-session.ts';
import { polar } from '../pen.ts';
import {
  arrowhead,
  baseline,
  centreOf,
  conditionOf,
  middleOf,
  type Scene,
  stoppedMsOf,
  writeFitting,
} from '../scene.ts';
import type { PartOf } from '../../stage.ts';
import { hasHappened, indexAt, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';
import { drawPatienceChart } from './patience-chart.ts';

const faces = {
  connecting: ['waits', '…', 'connects'],
  connected: ['holds', '', ''],
  suspended: ['doubtful', '?', 'Disconnected'],
  expired: ['done', '!', 'Expired'],
  closed: ['done', '', 'closed'],
} as const;

export const patiencePart: PartKind<PartOf<'patience'>> = {
  draw: drawPatience,
  describe(part, now) {
    const state = valueAt(part.state, now);
    if (typeof state !== 'number') return state === 'suspended' ? 'tries to reconnect' : undefined;
    return state > now.atMs ? `waits ${formatDuration(state - now.atMs)} more for an answer` : undefined;
  },
  room: () => ({ weight: 4 }),
};

/** How much longer a client waits for an answer before it hangs up. It stands still while the client is frozen. */
function drawPatience(scene: Scene, part: PartOf<'patience'>, room: Box): void {
  const closeUp = room.height > 120 && closeUpOf(scene.stage);
  const isDead = valueAt(conditionOf(scene, part.owner), scene.now) === 'dead';
  if (closeUp && part.isCharted && !isDead && hasBeenCut(scene.stage, scene.now))
    drawPatienceChart(scene, part, closeUp.requests, room);
  else drawFace(scene, part, closeUp ? drawRestart(scene, part.owner, room) : room);
}

/** The process that has last crashed stays above the one that replaced it. @returns the room for the one that runs. */
function drawRestart(scene: Scene, owner: string, room: Box): Box {
  const { pen, now, plan } = scene;
  const condition = conditionOf(scene, owner);
  const back = indexAt(condition, now);
  const [crashedMs = 0, , before] = condition[back - 1] ?? [];
  // One that was down from the start has never crashed.
  if (before !== 'dead' || crashedMs <= 0 || condition[back]![2] === 'dead') return room;
  const [past, gap, present] = stack(room, [1, 1, 1.3], 0) as [Box, Box, Box];
  const [x, y] = centreOf(past);
  const write = (look: string, texts: string[], atY: number, size = plan.sizes.text) =>
    writeFitting(scene, texts, [x, baseline(atY, size), 'middle'], { look, size, width: room.width });
  cross(scene, 'line heavy round', [x, y - 8], past.height * 0.2);
  write('strong ink', [`crashed at ${formatDuration(crashedMs)}`, 'crashed'], past.y + past.height - 8);
  const delay = formatDuration(condition[back]![0] - crashedMs);
  const tip: Point = [x, gap.y + gap.height - 26];
  pen.line('line done', [x, gap.y + 6], [x, tip[1] - 4]);
  arrowhead(scene, 'fill done', [x, gap.y], tip, 8);
  write('strong ink', [`restarted ${delay} later`, `back in ${delay}`, `${delay} later`], tip[1] + 12);
  return present;
}

function drawFace(scene: Scene, part: PartOf<'patience'>, room: Box): void {
  const { pen, now } = scene;
  const [state = 'connecting', stoppedMs] = [valueAt(part.state, now), stoppedMsOf(scene, part.owner)];
  const isLow = room.height < 76 && !(scene.plan.isAcross && closeUpOf(scene.stage));
  const radius = Math.min(largestRadius, room.width / 2 - 9, room.height / 2 - 4);
  const at: Point = isLow ? [Math.max(room.x + radius + 6, middleOf(room) - 40), centreOf(room)[1]] : centreOf(room);
  const condition = valueAt(conditionOf(scene, part.owner), now);
  if (condition === 'dead') return cross(scene, 'line heavy round', at, radius * 0.4);
  const [ownTone, value, label] = typeof state === 'number' ? ['calls', '', 'patience'] : faces[state];
  const [tone, inside] = [condition ? 'done' : ownTone, isLow ? '' : label];
  if (typeof state === 'number') drawRefillingDial(scene, part.state, { at, radius }, tone, inside, stoppedMs);
  else pen.dial(tone, at, radius, 1, value, inside);
  if (state === 'connected') (condition ? drawSnowflake : drawHeart)(scene, at, radius * 0.5);
  const x = at[0] + radius + 8;
  const lettering = { look: `strong ${tone}`, size: 13, width: room.x + room.width - x };
  if (isLow) writeFitting(scene, [label, ''], [x, baseline(at[1], 13)], lettering);
}

/** It beats when a heartbeat leaves. */
function drawHeart({ pen, stage, now }: Scene, [x, y]: Point, radius: number): void {
  const beat = stage.flights?.findLast(
    ({ kind, isReply, from }) => kind === 'heartbeat' && !isReply && hasHappened(from, now),
  );
  const size = radius * (1.25 - 0.35 * pen.tween(now.atMs - (beat?.from.atMs ?? -Infinity), 500));
  const at = (dx: number, dy: number) => `${px(x + dx * size)} ${px(y + dy * size)}`;
  pen.path(
    'fill calls',
    `M${at(0, 1)}C${at(-1.9, -0.2)} ${at(-0.6, -1.35)} ${at(0, -0.42)}C${at(0.6, -1.35)} ${at(1.9, -0.2)} ${at(0, 1)}z`,
  );
}

function drawSnowflake({ pen }: Scene, at: Point, radius: number): void {
  for (let arm = 0; arm < 6; arm++) {
    const point = (share: number, aside = 0) => polar(at, radius * share, arm / 6 + aside);
    pen.line('line round', at, point(1.1));
    pen.line('line round', point(0.92, -0.045), point(0.62), point(0.92, 0.045));
  }
}
