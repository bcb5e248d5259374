/** Reads the code of a stage's boxes, and what a moment of the run marks in it. */
import { textWidth } from '../../../core/pictures/shapes/shape.ts';
import { markOf } from '../../../core/pictures/stage/paint/pen.ts';
import { codeGroupsApart, type CodeOwner } from '../../../core/pictures/stage/paint/listings/plan-code.ts';
import type { CardBox, Stage } from '../../../core/pictures/stage/stage.ts';
import { hasHappened, valueAt } from '../../../core/pictures/stage/track.ts';
import { type ListedLine, wholeDiffOf } from '../../../core/pictures/stage/read/code/changes.ts';
import type { CodeRow } from './code-rows.ts';

type Now = Parameters<typeof valueAt>[1];

/** One listing, and the boxes that run it. */
export interface ListedProgram {
  /** The box whose wording is shown. */
  owner: CodeOwner;
  owners: CodeOwner[];
  names: string;
  /** The cards that get a mark at their line. */
  followed: CardBox[];
  lines: ListedLine[];
}

/** In a stream of calls with more moves than this, a mark would only flicker. */
const mostMoves = 60;

const textsOf = ({ listing }: CodeOwner): string[] => listing.lines.map(({ text }) => text);

/** @param open the box to prefer, where several run nearly the same code. */
export function programsOf(stage: Stage, open: string | undefined, isDiff: boolean): ListedProgram[] {
  return codeGroupsApart(stage).map((owners) => {
    const owner = owners.find(({ id }) => id === open) ?? owners[0]!;
    const texts = textsOf(owner);
    const lines = wholeDiffOf((isDiff && owner.listing.before) || texts, texts);
    return {
      owner,
      owners,
      names: owners.flatMap((box) => (String(textsOf(box)) === String(texts) ? box.name : [])).join(', '),
      followed: owners
        .filter((box) => box.kind === 'card')
        .filter(({ line }) => !stage.clock || line.length <= mostMoves),
      lines,
    };
  });
}

/** @param columns how many characters fit on a line. */
export function rowsAt(stage: Stage, program: ListedProgram, now: Now, columns: number): CodeRow[] {
  const { owner, owners, followed, lines } = program;
  const blames = [owner, ...owners].flatMap(({ listing }) => listing.blame ?? []);
  const blame = blames.find(({ from }) => hasHappened(from, now));
  const lineOf = ({ line }: CardBox): number => valueAt(line, now) ?? -1;
  const running = followed.filter((card) => lineOf(card) >= 0);
  const lead = running.find(({ id }) => id === owner.id) ?? running[0];
  return lines.map((line) => ({
    line,
    isWords: owner.listing.title !== undefined,
    isRunning: lead !== undefined && lineOf(lead) === line.index,
    people: running
      .filter((card) => lineOf(card) === line.index)
      .map(({ id, condition }) => ({ ...markOf(stage, id), isStopped: Boolean(valueAt(condition, now)) })),
    // A value that wrapped would move the page.
    values: wordingsOf(program, line, now).find((values) => columnsOf(values) <= columns - line.text.length) ?? [],
    blame: blame && blame.line === line.index ? (blame.note ?? '') : undefined,
    laterBlame: blames.find((own) => own.line === line.index)?.note,
  }));
}

type Values = NonNullable<CodeRow['values']>;

/** The width of a character of code, in em. */
export const columnEm = 0.58;

function columnsOf(values: Values): number {
  return values.reduce((sum, { text }) => sum + textWidth(text, 13) / 13 + 1, 0) / columnEm;
}

/** @returns the ways to show a line's values, from the longest. */
function wordingsOf({ owner, owners }: ListedProgram, { index }: ListedLine, now: Now): Values[] {
  if (index === undefined) return [];
  if (owner.kind === 'crowd') {
    const { length } = owner.places.filter((place) => valueAt(place, now)?.line === index);
    return length > 0 ? [[{ text: `${length} here` }], [{ text: String(length) }]] : [];
  }
  const cards = owners.filter((box) => box.kind === 'card');
  const all = cards.flatMap(({ id, name, values }) => {
    const value = valueAt(values[index] ?? [], now);
    return value ? { ...value, id, name, tone: value.isFalse ? value.tone : undefined } : [];
  });
  const mistaken = all.filter(({ isFalse }) => isFalse);
  const few = mistaken.length > 0 ? mistaken : all.filter(({ id }) => id === owner.id);
  const named = (values: typeof all): Values =>
    values.map((own) => ({ ...own, text: cards.length > 1 ? `${own.name} ${own.text}` : own.text }));
  return [named(all), named(few), few, few.map((own) => ({ ...own, text: own.short ?? own.text }))];
}
