/** ZooKeeper's countdown of a session. The client's own is in `parts/patience.ts`. */
import { cross, type Point } from '../../shapes/canvas.ts';
import { markOf, polar, timeLeft } from './pen.ts';
import { columnOf, overlaps } from './routes.ts';
import { baseline, centreOf, frameOf, middleOf, type Scene, writeFitting } from './scene.ts';
import type { StageSession, ZooKeeperBox } from '../stage.ts';
import { hasHappened, indexAt, type Instant, type Track, valueAt } from '../track.ts';

export interface Dial {
  at: Point;
  radius: number;
}

export const largestRadius = 72;

/** Whether the only client's znode hangs under its dial. Otherwise, across, znodes have a column beside the dials. */
export function hangsZnodes({ plan, stage }: Scene, zookeeper: ZooKeeperBox): boolean {
  const isAlone = stage.boxes.filter(({ tier }) => tier === 'client').length === 1;
  return plan.isAcross && isAlone && zookeeper.sessions.length > 0 && isOnePath(zookeeper);
}

/** Whether the run's znodes are all ephemeral, and take turns at one path. */
export function isOnePath({ znodes }: ZooKeeperBox): boolean {
  return znodes.every(({ owner, path }) => owner && path === znodes[0]!.path);
}

/** @returns the place of the session that a card has at an instant. */
export function dialOf(scene: Scene, zookeeper: ZooKeeperBox, owner: string, since: Instant): Dial {
  const [frame, cell] = [frameOf(scene, zookeeper.id), columnOf(scene, zookeeper.id, owner, since)];
  if (!scene.plan.isAcross) {
    const radius = scene.plan.isTight ? 9 : 13;
    const x = middleOf(cell) - Math.min(cell.width / 2 - radius - 6, 62);
    return { at: [x, cell.y + cell.height - radius - 5], radius };
  }
  if (hangsZnodes(scene, zookeeper)) {
    const own = hasHappened(zookeeper.sessions[1]?.from, scene.now) ? cell : frame;
    const radius = Math.min(largestRadius, own.width / 2 - (own.width < 70 ? 5 : 12), frame.height / 4);
    return { at: [middleOf(own), centreOf(frame)[1]], radius };
  }
  const share = zookeeper.hidesRecipe ? 0.28 : 0.22;
  const radius = Math.min(zookeeper.hidesRecipe ? 44 : 36, frame.width * share - 5, cell.height * 0.42);
  // Dials stand on the side that faces the cards.
  const xAt = (depth: number) => frame.x + (scene.stage.isMirrored ? frame.width - depth : depth);
  if (cell.width < frame.width) {
    const y = cell.y + cell.height * (cell.x > frame.x ? 0.75 : 0.25);
    return { at: [xAt(frame.width * share), y], radius };
  }
  return { at: [xAt(2 * frame.width * share - radius - 3), centreOf(cell)[1]], radius };
}

/** The tone and the text of a dial without a countdown. */
const aliveDial = ['holds', 'alive'] as const;
const unseenDial = ['done', 'unseen'] as const;

/** A card's latest session, and the one before it if the two have overlapped. */
export function drawSession(scene: Scene, zookeeper: ZooKeeperBox, session: StageSession, dial?: Dial): void {
  const { now, plan, pen } = scene;
  const own = zookeeper.sessions.filter(({ owner, from }) => owner === session.owner && hasHappened(from, now));
  const hasEnded = hasHappened(session.to, now);
  const isOld = own.at(-2) === session && overlaps(session, own.at(-1));
  if ((own.at(-1) !== session && !isOld) || (hasEnded && !session.isExpired)) return;
  const { at, radius } = dial ?? dialOf(scene, zookeeper, session.owner, session.from);
  const age = isOld ? 'old' : own.length > 1 ? 'new' : '';
  const [name, tone] = [`${age} session`.trim(), valueAt(session.isLow, now) ? 'waits' : 'holds'];
  const label = radius > 48 ? name : age || name;
  const value = drawSessionDial(scene, session, { at, radius }, label);
  if (hasEnded && radius < 24 && zookeeper.hidesRecipe && plan.isAcross)
    pen.text('strong ink', [at[0], at[1] + radius + 9], 'expired');
  if (plan.isAcross) {
    // Without a mark of its own, a dial would seem to belong to the nearest mark in the line.
    if (zookeeper.hidesRecipe)
      pen.mark(markOf(scene.stage, session.owner), polar(at, radius + 3, 0.85), radius < 24 ? 7.5 : 10);
    const x = at[0] - radius - 6;
    if (radius >= 32) return;
    if (hangsZnodes(scene, zookeeper)) pen.text('', [at[0], at[1] - radius - 11], age);
    else if (x - frameOf(scene, zookeeper.id).x > 28) pen.text('strong ink', [x, at[1]], age, 13, 'end');
    return;
  }
  const cell = columnOf(scene, zookeeper.id, session.owner, session.from);
  const [x, size] = [at[0] + radius + 6, plan.sizes.text];
  const look = hasEnded ? 'strong ink' : tone === 'waits' ? 'strong waits' : '';
  const texts = [`${name}: ${value}`, `${label}: ${value}`, age || value];
  writeFitting(scene, texts, [x, baseline(at[1], size)], {
    look,
    size,
    width: cell.x + cell.width - x + (scene.stage.isRecorded ? 12 : -2),
  });
}

/** @returns what the dial says, for one that is too small to say it itself. */
export function drawSessionDial(scene: Scene, session: StageSession, { at, radius }: Dial, label: string): string {
  const { now, pen } = scene;
  const tone = valueAt(session.isLow, now) ? 'waits' : 'holds';
  const expiresMs = valueAt(session.expiresMs, now);
  if (hasHappened(session.to, now)) {
    const end = session.isExpired ? 'expired' : 'closed';
    pen.dot('dashed', at, radius);
    pen.ripple('ink', at, radius, now.atMs - session.to!.atMs);
    if (radius < 24) cross(scene, 'line round', at, radius * 0.35);
    else pen.text('strong ink', at, end, radius > 36 ? 17 : 13);
    return end;
  }
  if (expiresMs === undefined) {
    // Clients can't see the server's countdown, so their trace has none.
    const [untimedTone, untimed] = session.expiresMs.length === 0 ? unseenDial : aliveDial;
    pen.dial(untimedTone, at, radius, 1, untimed, label);
    return untimed;
  }
  // Its time is up, and ZooKeeper has yet to check.
  if (expiresMs < now.atMs) {
    pen.dial(tone, at, radius, 0, '0 s', 'expiring');
    return 'expiring';
  }
  drawRefillingDial(scene, session.expiresMs, { at, radius }, tone, label);
  return timeLeft(expiresMs - now.atMs);
}

/** @param dueMs each number in it refills the dial, which is then empty at that time. */
export function drawRefillingDial(
  { pen, now }: Scene,
  dueMs: Track<unknown>,
  { at, radius }: Dial,
  tone: string,
  label: string,
  atMs = now.atMs,
): void {
  const index = indexAt(dueMs, now);
  const [filledMs, , due] = dueMs[index]!;
  const [leftMs, earlierMs] = [Number(due) - atMs, Math.max(0, Number(dueMs[index - 1]?.[2]) - atMs || 0)];
  const shownMs = earlierMs + (leftMs - earlierMs) * pen.tween(now.atMs - filledMs, 250);
  const value = radius < 14 ? '' : radius < 24 ? `${Math.max(0, Math.round(leftMs / 1000))} s` : timeLeft(leftMs);
  pen.dial(tone, at, radius, shownMs / (Number(due) - filledMs), value, label);
  if (radius > 36) pen.ripple(tone, at, radius, now.atMs - filledMs);
}
