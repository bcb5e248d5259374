/** A reader's parcels. One that it had to repack stays beside the next. */
import { type Box, textWidth } from '../../../shapes/shape.ts';
import { divide } from '../divide.ts';
import { drawTag, frameOf, middleOf, type Scene, tagWidth } from '../scene.ts';
import type { PartOf, StageParcel } from '../../stage.ts';
import { type Instant, valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';
import { drawThing, thingBox } from './thing.ts';

const mostShown = 2;

export const parcelsPart: PartKind<PartOf<'parcels'>> = {
  draw: drawParcels,
  describe: parcelsWords,
  room: () => ({ weight: 4, growth: 40 }),
};

function packedBy({ parcels }: PartOf<'parcels'>, now: Instant): StageParcel[] {
  return parcels.flatMap((parcel) => valueAt(parcel, now) ?? []).slice(-mostShown);
}

function parcelsWords(part: PartOf<'parcels'>, now: Instant): string {
  const words = packedBy(part, now).map(({ text, tag }) => `a parcel for ${text} (${tag})`);
  return words.join(', ') || 'no parcel';
}

function drawParcels(scene: Scene, part: PartOf<'parcels'>, body: Box): void {
  const room = withHeading(scene, part.owner, body);
  const parcels = packedBy(part, scene.now);
  if (parcels.length === 0) return scene.pen.rect('dashed', thingBox('parcel', room), 3);
  const cells = divide(room, Array<number>(parcels.length).fill(1), 4);
  for (const [index, parcel] of parcels.entries()) {
    const cell = cells[index]!;
    const { tag, shortTag, tone, isRefused } = parcel;
    drawThing(scene, 'parcel', { ...parcel, isStruck: isRefused }, cell);
    const size = cell.height > 64 ? 15 : 13;
    const text = tagWidth(tag, size) <= cell.width ? tag : shortTag;
    drawTag(
      scene,
      text,
      tone === 'done' ? 'ink' : tone,
      [middleOf(cell), thingBox('parcel', cell).y + 4, 'middle'],
      size,
    );
  }
}

/** The parcels also take the heading's row, to the right of the name. */
function withHeading(scene: Scene, owner: string, body: Box): Box {
  const name = scene.stage.boxes.find(({ id }) => id === owner)!.name;
  const indent = textWidth(name, scene.plan.sizes.name, true) + (scene.plan.isTight ? 26 : 46);
  const y = frameOf(scene, owner).y + (scene.plan.isTight ? 7 : 12);
  return { x: body.x + indent, y, width: body.width - indent, height: body.y + body.height - y };
}
