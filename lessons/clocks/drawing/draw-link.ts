import { cross } from '../../../core/pictures/shapes/canvas.ts';
import { seconds } from '../../../core/pictures/stage/paint/pen.ts';
import {
  arrowhead,
  baseline,
  clamp,
  drawTag,
  fitting,
  frameOf,
  type Scene,
  tagWidth,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import type { StageReplicas } from './data.ts';

interface Link {
  left: number;
  right: number;
  /** The lane of each site's messages. */
  lanes: [number, number];
}

function linkOf(scene: Scene, { sites }: StageReplicas): Link {
  const { x, y, width, height } = frameOf(scene, sites[0].id);
  return { left: x + width, right: frameOf(scene, sites[1].id).x, lanes: [y + height * 0.3, y + height * 0.8] };
}

export function drawLink(scene: Scene, replicas: StageReplicas): void {
  const { pen, plan, now } = scene;
  const { left, right, lanes } = linkOf(scene, replicas);
  const middle = (left + right) / 2;
  const between = (lanes[0] + lanes[1]) / 2;
  const isDown = replicas.cuts.some(({ fromMs, toMs }) => fromMs <= now.atMs && now.atMs < toMs);
  for (const [index, y] of lanes.entries()) {
    const [from, to] = index === 0 ? [left + 3, right - 3] : [right - 3, left + 3];
    pen.line(isDown ? 'line dotted doubtful' : 'wire', [from, y], [to, y]);
    if (isDown) cross(scene, 'line thick round doubtful', [to + (index === 0 ? -8 : 8), y], 5);
    else arrowhead(scene, 'tip', [from, y], [to, y], 8);
  }
  const { look, texts } = isDown
    ? { look: 'strong doubtful', texts: ['link down', 'down'] }
    : labelOf(replicas, now.atMs);
  // A phone has room only for news about the link.
  if (plan.isTight && look === '') return;
  const size = plan.isTight ? 13 : 15;
  writeFitting(scene, texts, [middle, baseline(between, size), 'middle'], { look, size, width: right - left - 4 });
}

/** Of a link that is up. */
function labelOf({ cuts, lagMs }: StageReplicas, atMs: number): { look: string; texts: string[] } {
  const cut = cuts.findLast(({ toMs }) => toMs <= atMs);
  if (!cut) return { look: '', texts: [`replication lag ${seconds(lagMs)}`, `lag ${seconds(lagMs)}`, seconds(lagMs)] };
  return { look: 'doubtful', texts: [`was down for ${seconds(cut.toMs - cut.fromMs)}`, 'was cut'] };
}

/** Each message is a tag that says what it carries. */
export function drawMessages(scene: Scene, replicas: StageReplicas): void {
  const { atMs } = scene.now;
  const { left, right, lanes } = linkOf(scene, replicas);
  for (const { from, texts, isRefusal, sentMs, leavesMs, arrivesMs } of replicas.messages) {
    if (atMs < sentMs || atMs >= arrivesMs) continue;
    const text = fitting(texts, (right - left) * 0.8 - 12, 13);
    const share = atMs <= leavesMs ? 0 : clamp((atMs - leavesMs) / (arrivesMs - leavesMs), 0, 1);
    // It starts and ends partly over a replica, to have some way to go, but clear of the replica's words.
    const margin = tagWidth(text) / 2 - (scene.plan.isTight ? 3 : 8);
    const x = left + margin + (right - left - 2 * margin) * (from === 0 ? share : 1 - share);
    const isHeld = atMs < leavesMs && leavesMs - sentMs > 100;
    drawTag(scene, text, isRefusal || isHeld ? 'waits' : 'calls', [x, lanes[from]!, 'middle']);
  }
}
