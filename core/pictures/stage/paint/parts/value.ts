/** What a store holds now: in plain words, written on a thing, or as books on a shelf. */
import { type Box, textWidth, wrapLines } from '../../../shapes/shape.ts';
import { baseline, middleOf, type Scene, writeFitting } from '../scene.ts';
import type { PartOf, StagePart, Status } from '../../stage.ts';
import { valueAt } from '../../track.ts';
import type { PartKind } from './kind.ts';
import { drawShelf } from './shelf.ts';
import { drawThing, things } from './thing.ts';

export const valuePart: PartKind<PartOf<'value'>> = {
  draw: drawValue,
  describe(part, now) {
    const value = valueAt(part.value, now);
    const shelf = valueAt(part.shelf ?? [], now);
    const text = value?.note ? `${value.text}, ${value.note}` : value?.text;
    return shelf ? `the count is ${shelf.counted}, with ${shelf.real} on the shelf` : text;
  },
  room: (part) => ({ weight: 3, growth: 'shelf' in part ? 110 : 'on' in part ? 40 : 0 }),
};

function drawValue(scene: Scene, part: PartOf<'value'>, room: Box): void {
  const value = valueAt(part.value, scene.now);
  if (!value) return;
  if (part.on && room.height >= things[part.on].least) return drawThing(scene, part.on, value, room);
  const shelf = valueAt(part.shelf ?? [], scene.now);
  if (shelf) return drawShelf(scene, shelf, room);
  if (room.height > 60) return drawTallValue(scene, value, room);
  const y = room.y + room.height / 2;
  const large = scene.plan.isTight ? 15 : 19;
  const size = textWidth(value.text, large, true) <= room.width ? large : 13;
  const lettering = { look: `strong ${value.tone === 'harm' ? 'harm' : 'ink'}`, size, width: room.width };
  const noteWidth = value.note === undefined ? 0 : textWidth(value.note, 13) + 12;
  const hasNote = noteWidth > 0 && textWidth(value.text, size, true) + noteWidth <= room.width;
  const x = middleOf(room) - (hasNote ? noteWidth / 2 : 0);
  const used = writeFitting(scene, [value.text, value.short], [x, baseline(y, size), 'middle'], lettering);
  if (hasNote)
    writeFitting(scene, [value.note], [x + used / 2 + 12, baseline(y, size)], { look: '', size: 13, width: noteWidth });
}

function drawTallValue(scene: Scene, { text, tone, note }: Status & { note?: string }, room: Box): void {
  const size = scene.plan.isTight || room.height < 100 ? 15 : 18;
  const linesOf = (words: string, size: number, look: string) =>
    wrapLines(words, room.width * 1.12, size).map((own) => ({ own, size, look }));
  const all = [
    ...linesOf(text, size, `strong ${tone === 'harm' ? 'harm' : 'ink'}`),
    ...(note ? linesOf(note, 13, '') : []),
  ];
  const lines = all.slice(0, Math.floor(room.height / (size + 2)));
  for (const [index, { own, ...lettering }] of lines.entries()) {
    const y = room.y + room.height * 0.45 + (index - (lines.length - 1) / 2) * (size + 2);
    writeFitting(scene, [own], [middleOf(room), baseline(y, size), 'middle'], { ...lettering, width: room.width });
  }
}

/** It needs room for a value and the comparison that decided it. */
export const isDisk = (part: StagePart): boolean => part.is === 'value' && part.on === 'disk';

/** A thing that is drawn in rows, too. */
export function isStanding(part: StagePart): boolean {
  return part.is === 'value' && (part.on === 'disk' || part.on === 'parcel');
}
