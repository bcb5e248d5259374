/** The lock as one thing that moves to its holder, its ghosts, and the line that waits for it. */
import type { Tone } from '../../timeline/timeline.ts';
import { type Box, px } from '../../shapes/shape.ts';
import type { Point, TextAnchor } from '../../shapes/canvas.ts';
import { markOf, mix } from './pen.ts';
import { handOf } from './rooms.ts';
import { boxesOfKind, centreOf, drawTag, frameOf, middleOf, type Scene } from './scene.ts';
import type { StageLock, ZooKeeperBox } from '../stage.ts';
import { hasHappened, indexAt, valueAt } from '../track.ts';

/** How long the lock takes to cross a wire. */
const tripMs = 500;

export function drawLock(scene: Scene, lock: StageLock): void {
  const { now, pen, stage } = scene;
  const index = indexAt(lock.holder, now);
  const [sinceMs = -Infinity, seq = 0, holder = null] = lock.holder[index] ?? [];
  const before = lock.holder[index - 1]?.[2] ?? null;
  const draw = lock.isLead ? drawCrown : drawPadlock;
  const cards = boxesOfKind(stage, 'card').filter(({ id }) => lock.contenders.includes(id));
  for (const { id, status, condition } of cards) {
    const [belief, { at, radius }] = [valueAt(status, now), handOf(scene, id)];
    // The status of a reader's code stands still while it is frozen, and so never turns false.
    const claims = belief?.isFalse ?? (belief?.tone === 'holds' && valueAt(condition, now) === 'frozen');
    if (claims && id !== holder) draw(scene, at, radius, belief?.tone === 'harm' ? 'harm' : 'waits', 'ghost');
    const token = valueAt(lock.tokens?.[lock.contenders.indexOf(id)] ?? [], now);
    // Elsewhere, the labels of messages need the room, and carry the token.
    if (stage.clock && scene.plan.isAcross && token !== undefined && belief && belief.tone !== 'done')
      drawToken(scene, token, belief.tone, frameOf(scene, id));
  }
  // A znode that its owner has forgotten blocks the line, but nobody has the lock in hand.
  const owner = cards.find(({ id }) => id === holder);
  if (owner && valueAt(owner.status, now)?.tone === 'done' && !valueAt(owner.condition, now)) return;
  if (scene.plan.drawing?.hidesLock?.(now)) return;
  if (owner && scene.lockSeat) {
    // It stays at the holder's znode until the holder learns of its turn.
    const since = owner.status.slice(
      Math.max(0, indexAt(owner.status, { atMs: sinceMs, seq })),
      indexAt(owner.status, now) + 1,
    );
    const [learnedMs = Infinity] = since.find(([, , { tone, belief }]) => belief ?? tone !== 'waits') ?? [];
    const [hand, part] = [handOf(scene, owner.id), pen.tween(now.atMs - Math.max(sinceMs, learnedMs), tripMs)];
    return draw(scene, mix(scene.lockSeat, hand.at, part), 9 + (hand.radius - 9) * part, 'holds', 'held');
  }
  const home = homeOf(scene);
  const [from, to] = [before, holder].map((id) => (lock.contenders.includes(id ?? '') ? handOf(scene, id!) : home));
  // It passes through its grantor. The next in line learns of its turn from three messages, which a live run shows one by one.
  const isPassed = from !== home && to !== home;
  const [ageMs, isLive] = [now.atMs - sinceMs, stage.steps.length === 0];
  const back = isPassed ? pen.tween(ageMs, isLive ? tripMs : tripMs / 2) : 0;
  const part = pen.tween(ageMs - (isPassed && isLive ? 2 * tripMs : 0), tripMs);
  if (to === home && part === 1 && !home.isShown) return;
  const at = mix(mix(from!.at, home.at, back), to!.at, part);
  const radius = from!.radius + (to!.radius - from!.radius) * part;
  draw(scene, at, radius, holder === null ? 'done' : 'holds', holder === null ? 'free' : 'held');
}

/** It hangs from the edge of the card where its writes leave. */
function drawToken(scene: Scene, token: number, tone: Tone, { x, y, width }: Box): void {
  const spot: TextAnchor = scene.stage.isMirrored ? [x + width - 3, y + 15] : [x + 3, y + 13, 'end'];
  drawTag(scene, width > 140 ? `token ${token}` : String(token), tone, spot);
}

/** Where the lock comes from and goes back to. Only ZooKeeper's line has room to show it while it's free. */
function homeOf(scene: Scene): { at: Point; radius: number; isShown: boolean } {
  const { boxes } = scene.stage;
  const grantor = boxes.find(({ tier }) => tier === 'service') ?? boxes[0]!;
  if (grantor.kind !== 'zookeeper' || !grantor.hidesRecipe)
    return { at: centreOf(frameOf(scene, grantor.id)), radius: 6, isShown: false };
  const { spot, radius } = placesOf(scene, grantor);
  return { at: spot(0), radius: radius * 0.78, isShown: true };
}

type Form = 'free' | 'held' | 'ghost';

export function drawPadlock({ pen }: Scene, [x, y]: Point, radius: number, tone: string, form: Form): void {
  const [bow, top] = [radius * 0.48, y - radius * 0.2];
  const [left, right] = form === 'free' ? [radius * 0.55, radius * 0.08] : [radius * 0.3, radius * 0.3];
  const stroke = form === 'ghost' ? 'line ghostly' : `line round ${radius > 11 ? 'medium' : ''}`;
  const body = { x: x - radius * 0.82, y: top, width: radius * 1.64, height: radius * 1.2 };
  pen.layer();
  pen.path(
    `${stroke} ${tone}`,
    `M${px(x - bow)} ${px(top)}v${-px(left)}a${px(bow)} ${px(bow)} 0 0 1 ${2 * px(bow)} 0v${px(right)}`,
  );
  pen.rect(`${form === 'ghost' ? 'ground ghostly' : 'fill'} ${tone}`, body, px(radius / 4));
  const keyhole = form === 'ghost' ? `fill ${tone}` : 'backdrop';
  pen.dot(keyhole, [x, y + radius * 0.27], radius * 0.18);
  pen.layer();
  pen.bar(keyhole, x - radius * 0.07, y + radius * 0.3, radius * 0.14, radius * 0.42);
}

export function drawCrown({ pen }: Scene, [x, y]: Point, radius: number, tone: string, form: Form): void {
  const heights = [0.7, -0.5, 0, -0.8, 0, -0.5, 0.7];
  const corners = [-0.8, -1, -0.45, 0, 0.45, 1, 0.8].map((dx, i): Point => [x + dx * radius, y + heights[i]! * radius]);
  pen.layer();
  pen.polygon(`${form === 'ghost' ? 'ground ghostly' : 'fill'} ${tone}`, ...corners);
}

/** The line runs down ZooKeeper's box, beside the sessions, or along it if the box is low. The holder's place is 0. */
function placesOf(scene: Scene, { id, sessions }: ZooKeeperBox) {
  const { sizes, isAcross } = scene.plan;
  const frame = frameOf(scene, id);
  const room: Box = { ...frame, y: frame.y + sizes.head, height: frame.height - sizes.head };
  const radius = isAcross ? Math.min(18, room.width / 8) : 9;
  const farSide = scene.stage.isMirrored ? 0.225 : 0.785;
  const x = sessions.length > 0 ? room.x + room.width * farSide : middleOf(room);
  const pitch = Math.min(radius * 3.6, room.height / 4);
  const top = room.y + room.height / 2 - pitch;
  const spot = (place: number): Point =>
    isAcross ? [x, top + place * pitch] : [middleOf(room) + (place - 1) * 30, room.y + 10];
  return { spot, radius, hasLabels: isAcross && (room.width > 140 || sessions.length === 0) };
}

/** The marks of those who hold or want the lock, in order. They move up when one ahead of them leaves. */
export function drawLine(scene: Scene, zookeeper: ZooKeeperBox): void {
  const { pen, now, stage } = scene;
  const { spot, radius, hasLabels } = placesOf(scene, zookeeper);
  const last = Math.max(1, (stage.lock?.contenders.length ?? 0) - 1);
  const isFree = !valueAt(stage.lock?.holder ?? [], now);
  if (scene.plan.isAcross && zookeeper.sessions.length > 0) {
    const [[x, top], half, margin] = [spot(0), radius * 1.62, radius * 1.62 + (hasLabels ? 22 : 0)];
    const height = spot(last)[1] - top + 2 * margin - radius / 3;
    pen.rect('plate', { x: x - half, y: top - margin, width: 2 * half, height }, 10);
  }
  pen.line('wire dotted', spot(0), spot(last));
  for (let place = 0; place <= last; place++) pen.dot('paper', spot(place), radius * (place === 0 ? 1.5 : 0.8));
  if (!isFree) pen.dot('ground holds', spot(0), radius * 1.5);
  if (hasLabels) {
    const [[x, top], [, bottom]] = [spot(0), spot(last)];
    pen.text(
      isFree ? '' : 'strong holds',
      [x, top - radius * 1.5 - 11],
      isFree ? 'free' : stage.lock?.isLead ? 'leader' : 'holder',
    );
    pen.text('', [x, bottom + radius + 11], 'waiting');
  }
  let place = 0;
  for (const { owner, from, to } of zookeeper.znodes) {
    if (owner === undefined || !hasHappened(from, now)) continue;
    // The holder's place is taken while the lock passes through it.
    if (to && hasHappened(to, now))
      place += 1 - pen.tween(now.atMs - to.atMs - (place === 0 && stage.steps.length === 0 ? 2 * tripMs : 0), tripMs);
    else {
      const size = radius * 0.88 * pen.tween(now.atMs - from.atMs, 250);
      pen.mark(markOf(stage, owner), spot(place), size, place < 1 ? 'holds' : 'waits');
      place++;
    }
  }
}
