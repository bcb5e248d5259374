import { sum } from '../../../../collections/sum.ts';
import { type Box, textWidth } from '../../../shapes/shape.ts';
import { stack } from '../divide.ts';
import type { CodeLine, Stage, StageBox, StageListing, StageWire } from '../../stage.ts';
import { wrapped } from './code-excerpt.ts';

export type CodeOwner = StageBox & { listing: StageListing };

/** Code that is shown once for all who run it. Listings with the same frame take turns. */
export interface PlannedListing {
  owners: CodeOwner[];
  frame: Box;
}

/** The listings' height, and their frames once the room for them is known. */
export interface CodePlan {
  height: number;
  /** With only a few lines around the current one. */
  leastHeight: number;
  showsAll: boolean;
  place: (room: Box) => PlannedListing[];
}

/** The width of a letter of code, as a share of the font size. Every face is stretched to it. */
export const codeAdvance = 0.56;
/** From a listing's edge to its code: room for one person's mark. */
export const gutter = 26;
/** What a listing's height has besides its rows. */
export const titleHeight = 24;
export const tightestLine = 17;
export const loosestLine = 26;
/** In this width, few lines wrap. */
export const narrowListing = 330;
/** A story's boxes must not move when a fix adds a line, so its code always has this height. */
export const storyCodeHeight = titleHeight + 9 * tightestLine;
const [leastRows, mostRows] = [4, 16];
const [gap, tallestStack, widestListing] = [6, 250, 560];

/** @returns the boxes that run the same code. One line of code may differ, such as that of a waiter who gives up. Boxes that call each other stay apart. */
function codeGroups(boxes: readonly StageBox[], wires: readonly StageWire[] = []): CodeOwner[][] {
  const groups: CodeOwner[][] = [];
  for (const box of boxes.filter((own): own is CodeOwner => 'listing' in own && Boolean(own.listing?.lines.length))) {
    const { lines, title } = box.listing;
    const isAlike = ({ id, kind, listing }: CodeOwner) =>
      !wires.some(({ between }) => between.includes(id) && between.includes(box.id)) &&
      kind === box.kind &&
      listing.lines.length === lines.length &&
      listing.lines.filter(({ text }, i) => text !== lines[i]!.text).length <= Number(kind === 'card' && !title);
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

/** @returns the rows of each line of one owner's listing. A line leaves room for its value, or for a crowd's count. */
export function rowsOf(owners: readonly CodeOwner[], { kind, listing }: CodeOwner, width: number): CodeLine[][] {
  const columns = Math.floor((width - gutter - 6) / (13 * codeAdvance));
  return listing.lines.map((line, index) => {
    const hasValue = owners.some((box) => box.kind === 'card' && box.values[index]?.some(([, , value]) => value));
    return wrapped(line, Math.max(20, columns - (hasValue ? 9 : kind === 'crowd' ? 4 : 0)), !listing.title);
  });
}

/** Puts the listings side by side if they fit, or else under each other. Failing that, those of the cards take turns. */
export function planCode(groups: readonly CodeOwner[][], width: number, isPhone: boolean): CodePlan {
  /** Only a short listing spreads its lines. */
  function heightOf(shown: readonly CodeOwner[][], most: number, line = tightestLine, within = width): number {
    const counts = shown.flatMap((owners) =>
      owners.map((owner) => {
        const rows = Math.min(rowsOf(owners, owner, within).flat().length, owner.listing.window ?? most);
        return rows + Number(hasNoteRow(owners, within));
      }),
    );
    return Math.max(0, ...counts.map((rows) => titleHeight + Math.max(rows * tightestLine, Math.min(rows, 12) * line)));
  }
  const each = Math.min(widestListing, (width + gap) / groups.length - gap);
  if (groups.length < 2 || groups.every((owners) => Math.min(codeWidth(owners), narrowListing) <= each)) {
    const left = (width + gap - groups.length * (each + gap)) / 2;
    const tallest = heightOf(groups, Infinity, loosestLine, each);
    return {
      height: heightOf(groups, mostRows, isPhone ? tightestLine : 22, each),
      leastHeight: heightOf(groups, leastRows, tightestLine, each),
      showsAll: true,
      place: (room) =>
        groups.map((owners, i) => ({
          owners,
          frame: { ...room, x: left + i * (each + gap), width: each, height: Math.min(room.height, tallest) },
        })),
    };
  }
  const showsAll = !isPhone && sum(groups.map((owners) => heightOf([owners], mostRows))) <= tallestStack;
  const inTurn = showsAll ? [] : groups.filter(([first]) => first!.tier === 'client');
  const rows = [inTurn, ...groups.filter((owners) => !inTurn.includes(owners)).map((owners) => [owners])].filter(
    (row) => row.length > 0,
  );
  const heightsWith = (most: number) => rows.map((row) => heightOf(row, most));
  const totalWith = (most: number) => sum(heightsWith(most)) + gap * (rows.length - 1);
  return {
    height: totalWith(mostRows),
    leastHeight: totalWith(leastRows),
    showsAll,
    place(room) {
      let most = mostRows;
      while (most > leastRows && totalWith(most) > room.height) most--;
      return stack(room, heightsWith(most), gap).flatMap((frame, i) => rows[i]!.map((owners) => ({ owners, frame })));
    },
  };
}
