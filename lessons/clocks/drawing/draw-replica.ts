import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { polar } from '../../../core/pictures/stage/paint/pen.ts';
import {
  baseline,
  centreOf,
  clamp,
  fitsIn,
  frameOf,
  inset,
  type Scene,
  writeFitting,
} from '../../../core/pictures/stage/paint/scene.ts';
import { clockError, type Site, type Slip, type StageReplicas, comparisonAt } from './data.ts';

/** One turn of the hand, so that it points at 5 after five seconds. */
const turnMs = 12_000;

/** From the top: its clock, the two writes in the order in which they got here, and what it made of them. */
export function drawReplica(scene: Scene, replicas: StageReplicas, site: Site): void {
  const { pen, plan, now } = scene;
  const frame = frameOf(scene, site.id);
  const room = inset(frame, plan.isTight ? 4 : 10, clamp(frame.height * 0.04, 2, 10));
  const gap = clamp(room.height * 0.025, 2, 6);
  // The comparison is the first thing to give way on a low stage.
  const footHeight = room.height < 100 ? 0 : clamp(room.height * 0.15, 16, 32);
  const slipHeight = clamp((room.height - footHeight) * 0.25, 17, 48);
  const headHeight = room.height - footHeight - 2 * (slipHeight + gap);
  pen.rect('box', frame, 10);
  drawHead(scene, replicas, site, { ...room, height: headHeight });
  for (const row of [0, 1]) {
    const box = { ...room, y: room.y + headHeight + gap + row * (slipHeight + gap), height: slipHeight };
    const slip = site.slips[row];
    if (slip && slip.fromMs <= now.atMs) drawSlip(scene, replicas, site, slip, box);
    else pen.rect('wire dotted', box, 6);
  }
  const comparison = comparisonAt(site, now.atMs);
  // Where both replicas find the same, a phone says so once.
  const first = comparisonAt(replicas.sites[0], now.atMs);
  const isRepeat = plan.isTight && site !== replicas.sites[0] && first?.texts[0] === comparison?.texts[0];
  if (!comparison || footHeight === 0 || isRepeat) return;
  const size = plan.isTight ? 13 : clamp(Math.floor(footHeight * 0.8), 13, 17);
  const y = baseline(room.y + room.height - footHeight / 2 + 2, size);
  writeFitting(scene, comparison.texts, [centreOf(room)[0], y, 'middle'], {
    look: `strong ${comparison.tone}`,
    size,
    width: room.width,
  });
}

function drawHead(scene: Scene, replicas: StageReplicas, site: Site, room: Box): void {
  const isLarge = !scene.plan.isTight && room.height >= 40;
  const radius = Math.min(room.height / 2, room.width / (isLarge ? 5.5 : 8));
  const [, y] = centreOf(room);
  const x = room.x + 2 * radius + (isLarge ? 12 : 4);
  const width = room.x + room.width - x;
  const usesClock = replicas.order === 'wall' || replicas.order === 'hybrid';
  drawFace(scene, [room.x + radius, y], radius, site.offsetMs, usesClock);
  const size = isLarge ? 17 : 13;
  const role = roleOf(replicas, site, scene.now.atMs);
  const hasRole = room.height >= 28 && !(scene.plan.isTight && replicas.order === 'wall');
  const lines = hasRole ? [y - size * 0.6, y + size * 0.62] : [y];
  const nameWidth = writeFitting(scene, [site.name], [x, baseline(lines[0]!, size)], {
    look: 'strong ink',
    size,
    width,
  });
  const look = site.offsetMs !== 0 && usesClock ? 'strong waits' : '';
  const small = isLarge ? 15 : 13;
  const free = width - nameWidth - 4;
  const rest = { look, size: fitsIn(clockError(site), free, size, look !== '') ? size : small, width: free };
  if (site.offsetMs !== 0 || !scene.plan.isTight)
    writeFitting(scene, [clockError(site)], [x + width, baseline(lines[0]!, size), 'end'], rest);
  if (lines[1])
    writeFitting(scene, role.texts, [x, baseline(lines[1], small)], { look: role.look, size: small, width });
}

/** @returns what a replica goes by. For a hybrid clock, that is whether the other clerk's write came before its own. */
function roleOf({ order, sites }: StageReplicas, site: Site, atMs: number): { texts: string[]; look: string } {
  const other = sites.find(({ id }) => id !== site.id)!;
  if (order === 'wall') return { texts: ['stamps by its clock', 'stamps by clock'], look: '' };
  if (order === 'vector') return { texts: ['stamps by counts', 'counts writes'], look: 'strong calls' };
  if (order === 'version')
    return {
      texts: site.isPrimary ? ['checks every write', 'checks writes'] : [`asks ${other.name} first`],
      look: 'strong calls',
    };
  const { name, entersMs } = other.clerk;
  if (atMs < entersMs || site.clerk.entersMs < entersMs) return { texts: ['hybrid clock'], look: '' };
  const copy = site.slips.find(({ isOwn, fromMs }) => !isOwn && fromMs <= atMs);
  if (!copy) return { texts: [`hasn’t seen ${name}’s`, 'hasn’t seen it'], look: 'strong doubtful' };
  if (copy !== site.slips[0]) return { texts: [`saw ${name}’s too late`, 'saw it too late'], look: 'strong waits' };
  return { texts: [`has seen ${name}’s ${copy.mark}`, `has seen ${copy.mark}`], look: 'strong calls' };
}

/** A wedge spans from the hand to the true time. It is amber if stamps depend on it. */
function drawFace({ pen, now }: Scene, centre: Point, radius: number, offsetMs: number, isUsed: boolean): void {
  const at = (share: number, ms: number): Point => polar(centre, radius * share, ms / turnMs);
  const wedge = Array.from({ length: 25 }, (_, index) => at(0.95, now.atMs + (offsetMs * index) / 24));
  pen.layer();
  pen.dot(isUsed ? 'grip' : 'paper', centre, radius - 1);
  if (offsetMs !== 0) pen.polygon(isUsed ? 'pale waits' : 'under', centre, ...wedge);
  if (radius >= 16) for (let ms = 0; ms < turnMs; ms += 1000) pen.line('line thinly', at(0.8, ms), at(0.95, ms));
  pen.line(`line round${isUsed ? ' ink' : ''}${radius >= 16 ? ' medium' : ''}`, centre, at(0.72, now.atMs + offsetMs));
}

function drawSlip(scene: Scene, { order }: StageReplicas, site: Site, slip: Slip, box: Box): void {
  const { pen, plan, now } = scene;
  const isGone = now.atMs >= slip.goneMs;
  const tone = comparisonAt(site, now.atMs)?.tone;
  const hasRival = site.slips.some((other) => other !== slip && other.fromMs <= now.atMs);
  if (isGone) pen.rect(slip.isLatest ? 'dashed harm' : 'dashed', box, 6);
  else pen.rect(hasRival && tone !== 'harm' ? `ground ${tone ?? 'holds'}` : 'lit', box, 6);
  const hasNotes = !plan.isTight && box.height >= 35;
  const size = plan.isTight ? (box.height >= 30 ? 15 : 13) : box.height >= 42 ? 18 : 16;
  const { x, width } = inset(box, plan.isTight ? 4 : 9);
  const [, middle] = centreOf(box);
  const y = baseline(middle - (hasNotes ? 7 : 0), size);
  const look = isGone ? (slip.isLatest ? 'harm' : '') : 'ink';
  const addresses = hasNotes || plan.isTight ? [slip.address] : [`${slip.who}: ${slip.address}`, slip.address];
  writeFitting(scene, addresses, [x, y], {
    look: `strong ${look}${isGone ? ' struck' : ''}`,
    size,
    width: width * 0.58,
  });
  const marks = !hasNotes && !plan.isTight && order !== 'version' ? [`stamp ${slip.mark}`, slip.mark] : [slip.mark];
  writeFitting(scene, marks, [x + width, y, 'end'], { look: `strong ${look}`, size, width: width * 0.42 });
  if (!hasNotes) return;
  const about = `${slip.who}’s ${slip.what}`;
  const fate = isGone ? (slip.isLatest ? ', dropped' : ', replaced') : '';
  const noteY = baseline(middle + 9.5, 13);
  writeFitting(scene, [about + fate, about], [x, noteY], {
    look: isGone ? look : '',
    size: 13,
    width: width - 44,
  });
  pen.text('', [x + width, middle + 9.5], order === 'version' ? 'version' : 'stamp', 13, 'end');
}
