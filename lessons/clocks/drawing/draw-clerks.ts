import type { Tone } from '../../../core/pictures/timeline/timeline.ts';
import { px, textWidth } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { seconds } from '../../../core/pictures/stage/paint/pen.ts';
import {
  arrowhead,
  baseline,
  centreOf,
  drawTag,
  fitting,
  frameOf,
  inset,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import type { Clerk, Site, StageReplicas } from './data.ts';

const nameGap = 6;

/** What the clerk knows or believes, once the write is entered. */
export function clerkStatus(clerk: Clerk, atMs: number): { texts: string[]; tone: Tone } {
  const { entersMs, refusedMs, savedMs, lostMs } = clerk;
  const waited = seconds(Math.min(atMs, savedMs) - entersMs);
  if (atMs >= lostMs) return { texts: ['thinks it’s saved', 'thinks “Saved”', 'sees “Saved”'], tone: 'harm' };
  if (atMs >= savedMs && refusedMs < savedMs) return { texts: ['“Saved” on 2nd try', '2nd try'], tone: 'holds' };
  if (atMs >= savedMs)
    return { texts: savedMs > entersMs ? [`“Saved” in ${waited}`, '“Saved”'] : ['“Saved”'], tone: 'holds' };
  if (atMs >= refusedMs) return { texts: ['refused, retries', 'retries'], tone: 'waits' };
  return { texts: [`waits ${waited}`, waited], tone: 'waits' };
}

export function drawClerk(scene: Scene, { sites }: StageReplicas, { id, clerk }: Site): void {
  const { pen, plan, now } = scene;
  const frame = frameOf(scene, clerk.id);
  const [middle, y] = centreOf(frame);
  const size = plan.isTight ? 13 : 16;
  const room = inset(frame, plan.isTight ? 5 : 10, 0);
  const hasEntered = now.atMs >= clerk.entersMs;
  pen.line(hasEntered ? 'line calls' : 'wire', [middle, frame.y + frame.height], [middle, frameOf(scene, id).y]);
  pen.rect('lit', inset(frame, 0.75), 8);
  // The status gets all that the bare name leaves, and the name's longer wordings get the rest.
  const statusRoom = room.width - textWidth(clerk.name, size, true) - nameGap;
  const statusWidth = hasEntered ? drawClerkStatus(scene, clerk, [room.x + room.width, y], statusRoom) : 0;
  const place = sites.some((other) => other.clerk.entersMs < clerk.entersMs) ? '2nd' : '1st';
  const names = hasEntered
    ? [`${clerk.name}, ${place} at ${formatDuration(clerk.entersMs)}`, `${clerk.name}, ${place}`]
    : [];
  writeFitting(scene, [...names, clerk.name], [room.x, baseline(y, size)], {
    look: 'strong ink',
    size,
    width: room.width - statusWidth - nameGap,
  });
}

/** @returns its width. */
function drawClerkStatus(scene: Scene, clerk: Clerk, [right, y]: Point, width: number): number {
  const { texts, tone } = clerkStatus(clerk, scene.now.atMs);
  const size = scene.plan.isTight || tone === 'harm' ? 13 : 14;
  if (tone !== 'holds') return drawTag(scene, fitting(texts, width - 12, size), tone, [right, y, 'end'], size);
  return writeFitting(scene, texts, [right, baseline(y, size), 'end'], { look: 'strong holds', size, width });
}

/** A clerk who corrects a write before it has reached their replica must have been phoned. The call goes past both replicas. */
export function drawPhoneCall(scene: Scene, { sites }: StageReplicas): void {
  const { pen, plan, now } = scene;
  const [caller, called] = [sites[0].clerk, sites[1].clerk];
  const hasRead = sites[1].slips.some(({ isOwn, fromMs }) => !isOwn && fromMs <= called.entersMs);
  if (hasRead || now.atMs < (caller.entersMs + called.entersMs) / 2) return;
  const from = frameOf(scene, caller.id);
  const left = from.x + from.width + 3;
  const right = frameOf(scene, called.id).x - 3;
  const [, y] = centreOf(from);
  const reach = plan.isTight ? 5 : 7;
  const room = plan.isTight ? 10 : 40;
  const middle = (left + right) / 2 - 3;
  const x = middle + (plan.isTight ? 3 : -26);
  pen.layer();
  pen.line('line dotted doubtful', [left, y], [middle - room, y]);
  pen.line('line dotted doubtful', [middle + room, y], [right - 4, y]);
  arrowhead(scene, 'fill doubtful', [left, y], [right, y], 7);
  pen.path(
    'line medium round doubtful',
    `M${px(x)} ${px(y - reach)}q${px(-reach * 1.3)} ${px(reach)} 0 ${px(2 * reach)}`,
  );
  for (const side of [-1, 1]) pen.dot('fill doubtful', [x + 1, y + side * reach * 0.85], reach / 2);
  if (!plan.isTight) pen.text('strong doubtful', [x + 10, y], 'phones', 14, 'start');
}
