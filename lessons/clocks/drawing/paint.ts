import type { Box } from '../../../core/pictures/shapes/shape.ts';
import { phoneWidth } from '../../../core/pictures/stage/paint/phone.ts';
import { clamp, inset, type Scene, type StoryDrawing } from '../../../core/pictures/stage/paint/scene.ts';
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { clockError, parcelFate, type StageReplicas, comparisonAt } from './data.ts';
import { clerkStatus, drawClerk, drawPhoneCall } from './draw-clerks.ts';
import { drawLink, drawMessages } from './draw-link.ts';
import { drawReplica } from './draw-replica.ts';
import { drawStreet } from './draw-street.ts';

export default function paintReplicas(stage: Stage, replicas: StageReplicas): StoryDrawing {
  return {
    columns: 'always',
    frames: (room) => framesOf(replicas, inset(room, 0, 3)),
    draw(scene, drawBoxes) {
      drawPhoneCall(scene, replicas);
      drawLink(scene, replicas);
      drawBoxes(stage.boxes, (_, { id }) => drawBox(scene, replicas, id));
    },
    drawTraffic: (scene) => drawMessages(scene, replicas),
    facts: ({ id }, { atMs }) => factsOf(replicas, id, atMs),
  };
}

function drawBox(scene: Scene, replicas: StageReplicas, id: string): void {
  for (const site of replicas.sites) {
    if (site.id === id) drawReplica(scene, replicas, site);
    if (site.clerk.id === id) drawClerk(scene, replicas, site);
  }
  if (replicas.parcel.id === id) drawStreet(scene, replicas);
}

/** Three rows: the clerks, their replicas, and the street. */
function framesOf({ sites, parcel }: StageReplicas, room: Box): Map<string, Box> {
  const width = room.width * (room.width < phoneWidth ? 0.42 : 0.37);
  const gap = clamp((room.height - 150) * 0.07, 3, 16);
  const clerkHeight = clamp(room.height * 0.12, 20, 44);
  const streetHeight = clamp(room.height * 0.25, 46, 120);
  const top = room.y + clerkHeight + gap;
  const streetTop = room.y + room.height - streetHeight;
  const frames = new Map([[parcel.id, { ...room, y: streetTop, height: streetHeight }]]);
  for (const [index, { id, clerk }] of sites.entries()) {
    const x = room.x + index * (room.width - width);
    frames.set(clerk.id, { x, y: room.y, width, height: clerkHeight });
    frames.set(id, { x, y: top, width, height: streetTop - gap - top });
  }
  return frames;
}

function factsOf({ sites, parcel }: StageReplicas, id: string, atMs: number): (string | undefined)[] {
  const clerk = sites.find((own) => own.clerk.id === id)?.clerk;
  if (clerk)
    return atMs < clerk.entersMs
      ? ['hasn’t saved yet']
      : [`entered ${clerk.address}`, clerkStatus(clerk, atMs).texts[0]];
  const site = sites.find((own) => own.id === id);
  if (site) {
    const slips = site.slips
      .filter(({ fromMs }) => fromMs <= atMs)
      .map(
        ({ address, who, what, mark, goneMs }) =>
          `${address}, ${who}’s ${what}, ${mark}, ${atMs < goneMs ? 'kept' : 'gone'}`,
      );
    return [`its clock is ${clockError(site)}`, ...slips, comparisonAt(site, atMs)?.texts[0]];
  }
  const address = parcel.houses[parcel.house]!;
  const fates = {
    packing: 'the parcel isn’t sent yet',
    held: 'the parcel is on hold, with two addresses',
    driving: `the parcel is on its way to ${address}`,
    right: `the parcel is at ${address}, the right house`,
    wrong: `the parcel is at ${address}, the wrong house`,
  };
  return [fates[parcelFate(parcel, atMs)]];
}
