/** The two workers with what each believes, and ZooKeeper with the truth. */
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { type Box, textWidth } from '../../../core/pictures/shapes/shape.ts';
import { drawPadlock } from '../../../core/pictures/stage/paint/draw-lock.ts';
import { drawSessionDial } from '../../../core/pictures/stage/paint/draw-session.ts';
import { markOf, mix } from '../../../core/pictures/stage/paint/pen.ts';
import {
  baseline,
  boxesOfKind,
  centreOf,
  clamp,
  drawMeter,
  drawStatus,
  drawTag,
  frameOf,
  inset,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import type { CardBox, ZooKeeperBox } from '../../../core/pictures/stage/stage.ts';
import { hasHappened, indexAt, valueAt } from '../../../core/pictures/stage/track.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import type { Dashboard } from './data.ts';
import { countText, runsDown } from './layout.ts';

export function drawKeeper(scene: Scene, zookeeper: ZooKeeperBox): void {
  const { pen, now, stage } = scene;
  const frame = frameOf(scene, zookeeper.id);
  const [middle, isDown] = [centreOf(frame), runsDown(scene)];
  const radius = clamp(isDown ? frame.height / 2 - 5 : Math.min(frame.width / 2 - 8, frame.height / 8), 16, 44);
  pen.rect('box', frame, 10);
  const lettering = { look: 'strong ink', size: scene.plan.sizes.text, width: frame.width - 4 };
  writeFitting(scene, [zookeeper.name], [middle[0], frame.y + (isDown ? 17 : 15), 'middle'], lettering);
  const dialAt = (id: string): Point => {
    const [x, y] = centreOf(frameOf(scene, id));
    return isDown ? [x + Math.sign(x - middle[0]) * 8, middle[1]] : [middle[0], y + (frame.height < 240 ? 6 : 0)];
  };
  for (const { id } of boxesOfKind(stage, 'card')) {
    const session = zookeeper.sessions.findLast(({ owner, from }) => owner === id && hasHappened(from, now));
    // The expired session is the cause, so a new one doesn't take its place.
    const expired = zookeeper.sessions.find(
      ({ owner, to, isExpired }) => owner === id && isExpired && hasHappened(to, now),
    );
    const shown = expired ?? (hasHappened(session?.to, now) ? undefined : session);
    if (shown) drawSessionDial(scene, shown, { at: dialAt(id), radius }, radius > 36 ? 'session' : '');
  }
  const holders = stage.lock?.holder ?? [];
  const index = indexAt(holders, now);
  const home: Point = [middle[0], middle[1] + (isDown ? 10 : 6)];
  const size = clamp(radius / 2, 8, 18);
  const placeOf = (id: string | null | undefined): Point => {
    if (!id || !scene.plan.frames.has(id)) return home;
    const [x, y] = dialAt(id);
    const gap = radius + size + 6;
    const towards = (from: number, to: number) => from + clamp(to - from, -gap, gap);
    return isDown ? [towards(x, home[0]), home[1]] : [x, towards(y, home[1])];
  };
  const [sinceMs = -Infinity, , holder] = holders[index] ?? [];
  const at = mix(placeOf(holders[index - 1]?.[2]), placeOf(holder), pen.tween(now.atMs - sinceMs, 600));
  drawPadlock(scene, at, size, holder ? 'holds' : 'done', holder ? 'held' : 'free');
}

export function drawWorker(scene: Scene, dashboard: Dashboard, card: CardBox): void {
  const { pen, now, stage } = scene;
  const frame = frameOf(scene, card.id);
  const { x, y, width, height } = frame;
  const [status, condition] = [valueAt(card.status, now), valueAt(card.condition, now)];
  const isRoomy = width > 150 && height > 84;
  const size = isRoomy ? 17 : 13;
  const rowY = (row: number) => y + height * (0.19 + 0.31 * row);
  pen.rect(condition ? 'ground done' : 'lit', frame, 10);
  pen.mark(markOf(stage, card.id), [x + size + 2, rowY(0)], size * 0.65);
  if (!condition || width > 130) pen.text('strong ink', [x + 2 * size + 2, rowY(0)], card.name, size, 'start');
  if (condition) drawTag(scene, condition, 'ink', [x + width - 6, rowY(0), 'end'], isRoomy ? 15 : 13);
  if (status) drawStatus(scene, status, [x + width / 2, rowY(2), 'middle'], width - 10, isRoomy ? 15 : 13);

  drawProgress(scene, dashboard, card, { ...inset(frame, 8, 0), y: rowY(1) - 4, height: 8 }, size);
}

/** The worker's query and its result. After that, the length of its freeze, which is the cause of what follows. */
function drawProgress(scene: Scene, { queries, writes }: Dashboard, card: CardBox, row: Box, size: number): void {
  const { now, stage } = scene;
  const [x, y] = centreOf(row);
  const write = (texts: string[], look: string) =>
    writeFitting(scene, texts, [x, baseline(y, size), 'middle'], { look, size, width: row.width + 8 });
  const query = valueAt(queries[card.id]!, now);
  const hasSent = writes.some(
    ({ by, sent }) => by === card.id && hasHappened(sent, now) && sent.atMs >= (query?.fromMs ?? 0),
  );
  if (!query || hasSent) {
    const index = indexAt(card.condition, now);
    const [[wokeMs = 0] = [], [frozeMs = 0, , was] = []] = [card.condition[index], card.condition[index - 1]];
    const length = formatDuration(wokeMs - frozeMs);
    if (was === 'frozen' && wokeMs > frozeMs) write([`was frozen for ${length}`, `froze for ${length}`], '');
    return;
  }
  const token = valueAt(stage.lock?.tokens?.[stage.lock.contenders.indexOf(card.id)] ?? [], now);
  const [share, count] = [(now.atMs - query.fromMs) / (query.toMs - query.fromMs), countText(query.orders)];
  if (share >= 1) return void write([token ? `${count}, token ${token}` : `counted ${count}`], 'strong ink');
  const label = token ? `token ${token}` : 'query';
  const indent = textWidth(label, 13) + 6;
  scene.pen.text(token ? 'strong ink' : '', [row.x, y], label, 13, 'start');
  drawMeter(scene, 'calls', { ...row, x: row.x + indent, width: row.width - indent }, share);
}
