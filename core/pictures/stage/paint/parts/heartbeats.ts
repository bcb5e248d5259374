/** A bar for a holder's work, and a cardiogram of its heartbeats. A hang stops the first, and a freeze the second. */
import { counted } from '../../../../text/count.ts';
import { type Box, textWidth } from '../../../shapes/shape.ts';
import type { Point } from '../../../shapes/canvas.ts';
import {
  boxesOfKind,
  centreOf,
  conditionOf,
  drawMeter,
  drawTag,
  fitting,
  inset,
  type Scene,
  stoppedMsOf,
  writeFitting,
} from '../scene.ts';
import type { PartOf } from '../../stage.ts';
import { hasHappened, indexAt, instantAt, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';

type PulsePart = PartOf<'heartbeats'>;

/** How far back the cardiogram reaches. */
const shownMs = 10_000;
/** Beats that come closer together than this can't be drawn apart. */
const closestMs = 900;

export const heartbeatsPart: PartKind<PartOf<'heartbeats'>> = {
  draw: drawPulse,
  describe: (part, now) => `has sent ${counted(valueAt(part.beats, now) ?? 0, 'heartbeats')}`,
  room: () => ({ weight: 4 }),
};

function drawPulse(scene: Scene, part: PulsePart, body: Box): void {
  const room = inset(body, 4, Math.max(body.height > 90 ? 7 : 3, (body.height - 120) / 2));
  const isTall = room.height >= 66;
  const gap = room.height > 90 ? 14 : 0;
  const traceY = room.y + (isTall ? 40 + gap : 17);
  const leftMs = (valueAt(part.work, scene.now)?.deadlineMs ?? Infinity) - scene.now.atMs;
  const limit = Number.isFinite(leftMs) ? `${Math.max(0, Math.ceil(leftMs / 1000))} s` : '';
  const indent = isTall || limit === '' ? textWidth(part.label, 13) + 5 : 0;
  if (indent > 0) scene.pen.text('', [room.x, room.y + 6], part.label, 13, 'start');
  const heading = closedMsOf(scene, part) === undefined ? 'heartbeat' : 'session closed';
  if (isTall) scene.pen.text('', [room.x, traceY - 9], heading, 13, 'start');
  scene.pen.text('strong waits', [room.x + room.width, room.y + 6], limit, 13, 'end');
  const bar = { x: room.x + indent, y: room.y + 2, width: room.width - indent - (limit ? 29 : 0), height: 9 };
  const words = isResultWaiting(scene, part) ? fitting(['result waiting', 'ready', ''], bar.width, 13) : '';
  if (words === '') drawProgress(scene, part, bar);
  else drawTag(scene, words, 'calls', [...centreOf(bar), 'middle']);
  drawCardiogram(scene, part, { ...room, y: traceY, height: room.y + room.height - traceY });
  if (valueAt(conditionOf(scene, part.owner), scene.now) === 'frozen')
    drawTag(scene, 'frozen', 'ink', [room.x + room.width, (traceY + room.y + room.height) / 2, 'end']);
}

/** @returns when a card closed its last session, if it has. */
function closedMsOf({ stage, now }: Scene, { owner }: PulsePart): number | undefined {
  const sessions = boxesOfKind(stage, 'zookeeper').flatMap((box) => box.sessions);
  const last = sessions.findLast((own) => own.owner === owner && hasHappened(own.from, now));
  return last && !last.isExpired && hasHappened(last.to, now) ? last.to!.atMs : undefined;
}

function isResultWaiting(scene: Scene, { owner, work }: PulsePart): boolean {
  const job = valueAt(work, scene.now);
  if (!job || job.hungMs !== undefined || job.toMs > scene.now.atMs) return false;
  return (stoppedMsOf(scene, owner) ?? Infinity) <= job.toMs;
}

/** In a card without a body, the bar runs along its lower edge, and the cardiogram stands between its name and its lock. */
export function drawLowPulse(scene: Scene, part: PulsePart, frame: Box, head: Box): void {
  drawProgress(scene, part, { ...inset(frame, 10, 0), y: frame.y + frame.height - 3, height: 4 });
  if (head.width > 130) drawCardiogram(scene, part, { ...inset(head, 0, 3), x: head.x + 64, width: head.width - 104 });
}

/** A job is a wait for something outside the process, so it goes on while its owner is frozen. */
function drawProgress(scene: Scene, { work }: PulsePart, bar: Box): void {
  const job = valueAt(work, scene.now);
  const reachedMs = Math.min(scene.now.atMs, job?.hungMs ?? Infinity, job?.deadlineMs ?? Infinity);
  const share = job ? (reachedMs - job.fromMs) / (job.toMs - job.fromMs) : 0;
  drawMeter(scene, job?.hungMs ? 'doubtful' : 'holds', bar, share);
}

/** @returns the times of the beats so far. ZooKeeper counts any request as one. */
function beatsSoFar({ stage, now }: Scene, { beats, owner }: PulsePart): number[] {
  const sessions = boxesOfKind(stage, 'zookeeper').flatMap((box) => box.sessions.filter((own) => own.owner === owner));
  return [beats.slice(1), ...sessions.map(({ expiresMs }) => expiresMs)]
    .flatMap((track) => track.slice(0, indexAt(track, now) + 1).map(([atMs]) => atMs))
    .sort((a, b) => a - b);
}

/** It grows from the first beat, scrolls, and stops when its session is closed, so that only a fault draws a flat line. */
function drawCardiogram(scene: Scene, part: PulsePart, { x, y, width, height }: Box): void {
  const { pen, now } = scene;
  const closedMs = closedMsOf(scene, part);
  const toMs = closedMs ?? now.atMs;
  const level = y + height * 0.7;
  const spread = Math.min(4, width / 36);
  const beatsMs = beatsSoFar(scene, part);
  pen.line('wire dotted', [x, level], [x + width, level]);
  if (beatsMs.length === 0) return;
  const fromMs = Math.max(beatsMs[0]!, toMs - shownMs);
  const xOf = (atMs: number) => x + ((width - 3 * spread) * (atMs - fromMs)) / shownMs;
  const spikes = beatsMs
    .filter((atMs, index) => atMs >= fromMs && atMs - (beatsMs[index - 1] ?? -Infinity) > closestMs)
    .flatMap((atMs) => [level, y + 1, y + height, level].map((tip, index): Point => [xOf(atMs) + index * spread, tip]));
  const tone = spikes.length > 0 && closedMs === undefined ? 'calls' : 'done';
  pen.line(`line round ${tone}`, [x, level], ...spikes, [xOf(toMs) + 3 * spread, level]);
  const frozenMs = pastFreezeMs(scene, part.owner, fromMs);
  if (frozenMs === undefined) return;
  const length = `${Math.round(frozenMs / 100) / 10} s`;
  const lettering = { look: 'strong ink', size: 13, width: (spikes[0]?.[0] ?? x + width) - x - 2 };
  writeFitting(scene, [`frozen for ${length}`, `frozen ${length}`, ''], [x, level - 4], lettering);
}

/** @returns the length of the freeze that a card was in at that time, once it is over. It explains the flat line. */
function pastFreezeMs(scene: Scene, owner: string, atMs: number): number | undefined {
  const condition = conditionOf(scene, owner);
  const index = indexAt(condition, instantAt(atMs));
  if (condition[index]?.[2] !== 'frozen' || indexAt(condition, scene.now) <= index) return undefined;
  return condition[index + 1]![0] - condition[index][0];
}
