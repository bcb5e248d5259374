import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { ease } from '../../../core/pictures/stage/paint/pen.ts';
import { drawTag, frameOf, type Scene } from '../../../core/pictures/stage/paint/scene.ts';
import { parcelFate, type StageReplicas } from './data.ts';

/** Where things stand, as shares of the street's length. */
const places = { van: 0.27, houses: [0.53, 0.87] };

/** The warehouse, its van, and the two houses. */
export function drawStreet(scene: Scene, { parcel, sites }: StageReplicas): void {
  const { pen, plan, now } = scene;
  const frame = frameOf(scene, parcel.id);
  const size = plan.isTight || frame.height < 56 ? 13 : 14;
  const groundY = frame.y + frame.height - size - 4;
  // On a narrow street, a larger van would seem to stand at both houses.
  const height = Math.min(groundY - frame.y, frame.width * 0.145);
  const labelY = groundY + size / 2 + 4;
  const xAt = (share: number): number => frame.x + share * frame.width;
  const fate = parcelFate(parcel, now.atMs);
  const depot = { x: frame.x + 4, y: groundY - height * 0.85, width: frame.width * 0.17, height: height * 0.85 };
  const source = frameOf(scene, sites[0].id);
  const middle = depot.x + depot.width / 2;
  pen.line(fate === 'packing' ? 'wire' : 'line calls', [middle, source.y + source.height], [middle, depot.y]);
  drawDepot(scene, depot);
  if (!plan.isTight) pen.text('', [middle, labelY], 'Warehouse', size);
  for (const [index, address] of parcel.houses.entries()) {
    const x = xAt(places.houses[index]!);
    const tone = fate === ['right', 'wrong'][index] ? ['holds', 'harm'][index]! : undefined;
    drawHouse(scene, [x, groundY], height, address.split(' ')[0]!, tone);
    const label = tone ? ['Right house', 'Wrong house'][index]! : ['Customer', plan.isTight ? '' : 'Stranger'][index]!;
    pen.text(tone ? `strong ${tone}` : '', [x, labelY], label, size);
  }
  pen.line('wire', [frame.x, groundY], [frame.x + frame.width, groundY]);
  const vanHeight = height * 0.62;
  const share =
    fate === 'packing' || fate === 'held'
      ? 0
      : ease((now.atMs - parcel.leavesMs) / (parcel.arrivesMs - parcel.leavesMs));
  const stopX = xAt(places.houses[parcel.house]!) - halfWidthOf(height) - 3 - vanHeight * 0.85;
  const vanX = xAt(places.van) + share * (stopX - xAt(places.van));
  const tones = { packing: 'done', held: 'waits', driving: 'calls', right: 'holds', wrong: 'harm' };
  drawVan(scene, [vanX, groundY], vanHeight, tones[fate]);
  if (fate === 'held') drawTag(scene, 'On hold', 'waits', [vanX + (plan.isTight ? 14 : 0), labelY, 'middle']);
}

function drawDepot({ pen }: Scene, { x, y, width, height }: Box): void {
  pen.rect('paper', { x, y, width, height }, 3);
  pen.rect('trough', { x: x + width * 0.25, y: y + height * 0.35, width: width * 0.5, height: height * 0.65 });
}

/** A low house still needs room for its number. */
const halfWidthOf = (height: number): number => Math.max(12, height * 0.5);

function drawHouse({ pen }: Scene, [x, y]: Point, height: number, number: string, tone: string | undefined): void {
  const half = halfWidthOf(height);
  const eaves = y - height * 0.62;
  const corners: Point[] = [
    [x - half, y],
    [x - half, eaves],
    [x, y - height],
    [x + half, eaves],
    [x + half, y],
  ];
  pen.layer();
  pen.polygon(tone ? `ground ${tone}` : 'paper', ...corners);
  pen.text(`strong ${tone ?? 'ink'}`, [x, y - height * 0.36], number, height >= 36 ? 18 : 13);
}

/** A pickup, with the parcel on its bed. */
function drawVan({ pen }: Scene, [x, y]: Point, height: number, tone: string): void {
  const at = (across: number, up: number): Point => [x + across * height, y - up * height];
  pen.layer();
  pen.polygon(
    'lit',
    at(-0.85, 0.16),
    at(-0.85, 0.36),
    at(0.2, 0.36),
    at(0.2, 0.8),
    at(0.58, 0.8),
    at(0.85, 0.48),
    at(0.85, 0.16),
  );
  pen.polygon(`fill ${tone}`, at(-0.7, 0.4), at(-0.7, 1), at(0.05, 1), at(0.05, 0.4));
  pen.line('line scored', at(-0.325, 1), at(-0.325, 0.76));
  for (const across of [-0.5, 0.5]) pen.dot('solid ink', at(across, 0.15), height * 0.15);
}
