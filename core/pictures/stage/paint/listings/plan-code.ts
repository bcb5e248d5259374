import { type Box, textWidth } from '../../../shapes/shape.ts';
import { stack } from '../divide.ts';
import { phoneWidth } from '../phone.ts';
import type { Stage, StageBox, StageListing, StageWire } from '../../stage.ts';
import { shownLineCount } from './code-excerpt.ts';

export type CodeOwner = StageBox & { listing: StageListing };

/** Code that is shown once for all who run it. Listings with the same frame take turns. */
export interface PlannedListing {
  owners: CodeOwner[];
  frame: Box;
}

/** The listings' height, and their frames once the room for them is known. */
export interface CodePlan {
  height: number;
  /** With its lines as close as they can be. */
  leastHeight?: number;
  showsAll: boolean;
  place: (room: Box) => PlannedListing[];
}

/** The width of a letter of code, as a share of the font size. Every face is stretched to it. */
export const codeAdvance = 0.56;
/** From a listing's edge to its code: room for one person's mark. */
export const gutter = 26;
export const titleHeight = 22;
export const loosestLine = 26;
const [gap, tallestStack, widestListing] = [6, 250, 560];

/** @returns the boxes that run the same code. One line may differ, such as that of a waiter who gives up. Boxes that call each other stay apart. */
export function codeGroups(boxes: readonly StageBox[], wires: readonly StageWire[] = []): CodeOwner[][] {
  const groups: CodeOwner[][] = [];
  for (const box of boxes.filter((own): own is CodeOwner => 'listing' in own && shownLineCount(own.listing) > 0)) {
    const { lines } = box.listing;
    const isAlike = ({ id, kind, listing }: CodeOwner) =>
      !wires.some(({ between }) => between.includes(id) && between.includes(box.id)) &&
      kind === box.kind &&
      listing.lines.length === lines.length &&
      listing.lines.filter(({ text }, i) => text !== lines[i]!.text).length <= Number(kind === 'card');
    const group = groups.find(([first]) => isAlike(first!));
    if (group) group.push(box);
    else groups.push([box]);
  }
  return groups;
}

/** For code that is shown apart from the system. The cards' comes first. */
export function codeGroupsApart({ boxes, wires }: Stage): CodeOwner[][] {
  const cardsFirst = boxes.toSorted((a, b) => Number(b.tier === 'client') - Number(a.tier === 'client'));
  return codeGroups(cardsFirst, wires);
}

export function codeWidth(owners: readonly CodeOwner[], size = 13): number {
  const lengths = owners.flatMap(({ listing }) => listing.lines.map(({ text }) => text.length));
  return gutter + 6 + size * codeAdvance * Math.max(18, ...lengths);
}

/** Whether the note on the line at fault can't stand beside that line, because it is too long or a value is there. */
export function hasNoteRow(owners: readonly CodeOwner[], width: number): boolean {
  return owners.some(({ kind, listing: { lines, blame }, ...box }) => {
    const isTaken =
      kind === 'crowd' || ('values' in box && box.values[blame?.line ?? 0]?.some(([, , value]) => value) === true);
    const code = (lines[blame?.line ?? 0]?.text.length ?? 0) * 14 * codeAdvance;
    return (
      blame?.note !== undefined &&
      (isTaken || gutter * Math.min(3, owners.length) + code + textWidth(blame.note, 13) + 36 > width)
    );
  });
}

export function rowCount(owners: readonly CodeOwner[], width: number): number {
  return shownLineCount(owners[0]!.listing) + Number(hasNoteRow(owners, width));
}

/** A story's boxes must not move when the line at fault gets its note, or a fix adds a line. */
export function reservedForCode(groups: readonly CodeOwner[][], width: number): number {
  const lines = Math.max(0, ...groups.map(([first]) => shownLineCount(first!.listing)));
  return width < phoneWidth ? (lines + 1) * 17 + 4 : Math.max(144, (lines + 1) * 18 + titleHeight + 8);
}

/** Puts the listings side by side if they fit, or else under each other. Failing that, those of the cards take turns. */
export function planCode(groups: readonly CodeOwner[][], width: number, isPhone: boolean): CodePlan {
  const heightOf = (owners: readonly CodeOwner[], line = 17, within = width) =>
    rowCount(owners, within) * line + (isPhone ? 4 : titleHeight + 8);
  const each = Math.min(widestListing, (width + gap) / groups.length - gap);
  if (groups.length < 2 || groups.every((owners) => codeWidth(owners) <= each)) {
    const left = (width + gap - groups.length * (each + gap)) / 2;
    const tallest = (line: number) => Math.max(0, ...groups.map((owners) => heightOf(owners, line, each)));
    return {
      height: tallest(isPhone ? 17 : 22),
      leastHeight: tallest(17) - (isPhone ? 0 : titleHeight),
      showsAll: true,
      place: (room) =>
        groups.map((owners, i) => ({
          owners,
          frame: {
            ...room,
            x: left + i * (each + gap),
            width: each,
            height: Math.min(room.height, tallest(loosestLine)),
          },
        })),
    };
  }
  const showsAll = !isPhone && groups.reduce((sum, owners) => sum + heightOf(owners), 0) <= tallestStack;
  const inTurn = showsAll ? [] : groups.filter(([first]) => first!.tier === 'client');
  const rows = [inTurn, ...groups.filter((owners) => !inTurn.includes(owners)).map((owners) => [owners])].filter(
    (row) => row.length > 0,
  );
  const heights = rows.map((row) => Math.max(...row.map((owners) => heightOf(owners))));
  return {
    height: heights.reduce((sum, height) => sum + gap + height),
    showsAll,
    place: (room) => stack(room, heights, gap).flatMap((frame, i) => rows[i]!.map((owners) => ({ owners, frame }))),
  };
}
