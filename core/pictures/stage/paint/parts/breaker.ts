/** A breaker is a switch in the wire, which is why “open” means that nothing passes. */

import { counted } from '../../../../text/count.ts';
import type { Box } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import { isTall } from '../draw-caption.ts';
import { ease, faded, mix, polar, seconds } from '../pen.ts';
import { partInWire } from '../plan-across.ts';
import { switchIn, windowRoom } from '../rooms.ts';
import { baseline, boxesOfKind, drawMeter, frameOf, middleOf, type Scene, writeFitting } from '../scene.ts';
import type { PartOf, StageWindow, SwitchState } from '../../stage.ts';
import { indexAt, type Instant, recentChanges, valueAt } from '../../track.ts';
import { countedCalls, drawWindow, windowWords } from './breaker-window.ts';
import type { PartKind } from './kind.ts';
import { shareLeft } from './tries.ts';

type Breaker = PartOf<'breaker'>;

const tones = { closed: 'holds', open: 'waits', 'half-open': 'doubtful' };
/** How far the lever is raised, in turns. */
const lifts = { closed: 0, open: 0.1, 'half-open': 0.035 };
const [mostDiamonds, mostBounces, bounceMs] = [5, 6, 600];

export const breakerPart: PartKind<PartOf<'breaker'>> = {
  draw: drawBreaker,
  describe: (part, now) =>
    [
      !valueAt(part.state, now)?.isUnknown && `the switch is ${valueAt(part.state, now)?.position}`,
      breakerWords(part, now)[0],
      part.window && windowWords(part.window, now),
    ]
      .filter(Boolean)
      .join(', '),
  room: () => ({ weight: 4 }),
};

function drawBreaker(scene: Scene, part: Breaker, room: Box): void {
  const { pen, now, plan } = scene;
  const state = valueAt(part.state, now) ?? { position: 'closed' };
  if (state.isUnknown) return;
  const card = boxesOfKind(scene.stage, 'card').find(({ parts }) => parts.includes(part))!;
  if (part.window && plan.isAcross)
    drawWindow(scene, part.window, part.limit, windowRoom(scene, frameOf(scene, card.id)));
  else if (!isTall(room)) return drawInCard(scene, part, state, room);
  const [tone, isSmall] = [tones[state.position], room.width < 96];
  const [from, to] = switchIn(plan, room);
  const [x, returnY, bottom] = [middleOf(room), from[1] + 2 * plan.lane, room.y + room.height];
  const write = (texts: string[], y: number, look: string, size: number) =>
    writeFitting(scene, texts, [x, baseline(y, size), 'middle'], { look, size, width: room.width - 4 });
  if (partInWire(scene.stage, card)) {
    pen.rect(`band ${tone}`, room, 10);
    const titles = isSmall ? ['Breaker'] : [`Breaker: ${state.position}`, state.position];
    write(titles, room.y + (isSmall ? 11 : 17), `strong ${tone}`, isSmall ? 13 : 14);
    if (isSmall && room.height >= 120) write([state.position], room.y + 25, tone, 13);
  } else {
    // The wire runs through the card, which has the name and the state.
    const { x: left, width } = frameOf(scene, card.id);
    const shutsOut = state.position === 'open' && valueAt(card.status, now)?.tone === 'harm';
    pen.rect(`band ${shutsOut ? 'harm' : tone}`, frameOf(scene, card.id), 10);
    pen.line('wire', [left, from[1]], from);
    pen.line('wire', to, [left + width, to[1]]);
    pen.line('wire', [left, returnY], [left + width, returnY]);
  }
  drawLever(scene, part, from, to);
  const belowWireY = part.window && plan.isAcross ? returnY + 12 : 0;
  const wordsY = Math.max(belowWireY, bottom - (isSmall ? 10 : 16));
  write(breakerWords(part, now), wordsY, 'ink', plan.sizes.text);
  if (wordsY - returnY > (isSmall ? 20 : 24)) {
    const centre: Point = [x, (returnY + wordsY - 6) / 2];
    if (part.window?.opensAt && state.position === 'closed') drawRate(scene, part.window, centre, room.width - 14);
    else drawProgress(scene, part, state, centre, isSmall ? 4 : 7, room.width - 10);
  }
  if (!scene.stage.clock) drawBounces(scene, part, from, room.x - (isSmall ? 8 : 24));
}

function drawInCard(scene: Scene, part: Breaker, state: SwitchState, { x, y, width, height }: Box): void {
  const [wireY, middleY] = [y + height / 2 + 8, y + height / 2];
  // A recording may have four cards side by side on a phone.
  const unit = scene.stage.isRecorded ? Math.min(10, width / 5) : 10;
  scene.pen.line('wire', [x, wireY], [x + unit, wireY]);
  scene.pen.line('wire', [x + 4 * unit, wireY], [x + 5 * unit, wireY]);
  drawLever(scene, part, [x + unit, wireY], [x + 4 * unit, wireY]);
  const left = width > 240 ? 150 : 56;
  if (width > 240) drawProgress(scene, part, state, [x + 100, middleY], 5, 88);
  const lettering = { look: 'ink', size: 13, width: width - left };
  const shortest = scene.stage.isRecorded && state.position === 'open' ? ['open'] : [];
  writeFitting(scene, [...breakerWords(part, scene.now), ...shortest], [x + left, baseline(middleY, 13)], lettering);
}

function drawLever({ pen, now }: Scene, { state }: Breaker, from: Point, to: Point): void {
  const index = Math.max(0, indexAt(state, now));
  const [atMs, , { position }] = state[index]!;
  const before = lifts[state[index - 1]?.[2].position ?? position];
  const lift = before + (lifts[position] - before) * pen.tween(now.atMs - atMs, 220);
  const length = to[0] - from[0];
  pen.layer();
  pen.line(`line round heavy ${tones[position]}`, to, polar(to, length, 0.75 + lift));
  for (const end of [from, to]) pen.dot('grip', end, length < 50 ? 3.5 : 5);
  if (index > 0) pen.ripple(tones[position], from, length / 6, now.atMs - atMs);
}

/** The share of failures in its window, and a mark where it opens. */
function drawRate(scene: Scene, window: StageWindow, [x, y]: Point, width: number): void {
  const { failures, total } = countedCalls(window, scene.now);
  const left = x - width / 2;
  const limitX = left + (width * (window.opensAt ?? 0)) / 100;
  drawMeter(scene, 'harm', { x: left, y: y - 4, width, height: 8 }, failures / Math.max(1, total));
  scene.pen.line('line ink', [limitX, y - 8], [limitX, y + 8]);
}

/** Its count of failures and, beside it, its timer while it is open or the trial that it then allows. */
function drawProgress(
  { pen, now }: Scene,
  part: Breaker,
  state: SwitchState,
  [x, y]: Point,
  largest: number,
  width: number,
): void {
  const diamonds = part.limit !== undefined && part.limit <= mostDiamonds ? part.limit : 0;
  const isTrial = state.position === 'half-open';
  const radii = 3 * diamonds + (isTrial || state.dueMs !== undefined ? 4.6 : 0);
  const radius = Math.min(largest, width / radii);
  const at = (offset: number): Point => [x + (offset - radii / 2) * radius, y];
  const [failures, dial] = [valueAt(part.failures, now) ?? 0, at(radii - 2.3)];
  pen.layer();
  for (let index = 0; index < diamonds; index++)
    pen.diamond(index < failures ? 'fill harm' : 'paper', at(3 * index + 1.5), radius);
  if (isTrial) pen.dot('fill doubtful', dial, radius * 1.3);
  else if (state.dueMs !== undefined) {
    pen.dot('ground waits', dial, radius * 1.8);
    pen.arc('fill waits', dial, radius * 1.8, shareLeft(state, now), true);
  }
}

/** A refusal takes no time, so its bounce off the gap is drawn after the fact. */
function drawBounces({ pen, now, plan }: Scene, { refused }: Breaker, [gapX, y]: Point, fromX: number): void {
  const radius = Math.min(7, plan.dotRadius);
  const turnX = gapX - 2 * radius;
  const recent = recentChanges(refused, now, bounceMs);
  const every = Math.ceil(recent.length / mostBounces);
  pen.layer();
  for (const { ageMs } of recent.filter((_, index) => index % every === 0)) {
    const back = (ageMs / bounceMs - 0.25) / 0.75;
    const at: Point = [turnX + (fromX - turnX) * back, y + 2 * plan.lane * ease(back * 1.4)];
    if (back < 0) pen.dot('fill calls', mix([turnX, y], [fromX, y], -3 * back), radius);
    else pen.diamond(`solid ${faded(3 - 3 * back)}`, at, radius);
  }
}

/** What a breaker is counting or waiting for. */
function breakerWords({ state, failures, limit, window }: PartOf<'breaker'>, now: Instant): string[] {
  const { position, dueMs } = valueAt(state, now) ?? {};
  if (position === 'half-open') return ['trial only'];
  if (position === 'open' && dueMs === undefined) return ['refuses calls', 'refuses'];
  if (position === 'open') return [`for ${seconds(dueMs! - now.atMs)}`];
  if (window?.opensAt) return [`opens at ${window.opensAt}%`, `limit ${window.opensAt}%`];
  const count = valueAt(failures, now);
  if (count === undefined) return [];
  if (limit === undefined) return [counted(count, 'recent failures'), `${count} failed`];
  return [`${count} of ${limit} failures`, `${count} of ${limit}`];
}
