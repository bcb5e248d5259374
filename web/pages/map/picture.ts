import { scaleLinear } from 'd3-scale';
import { colours } from '../../../core/pictures/shapes/colours.ts';
import { wrapLines } from '../../../core/pictures/shapes/shape.ts';
import { escaped } from '../../../core/text/escaped.ts';
import type { Atlas, MapNote, RemedyMap } from '../../../lessons/kit/map/atlas.ts';
import { harmsIn } from '../../../lessons/kit/map/survey.ts';
import { areasOf, type AreaKind, captionOf, mapTicks } from './chart.ts';

const { ground, panel, ink, soft, hair, violated, 'violated-ink': harmInk, 'holds-ink': wellInk } = colours.light;
/** The size of a link preview, for which it is also used. */
const [width, height, edge] = [1200, 630, 56];
/** The gap between maps, and the width of the scale on their left. */
const [gap, scale] = [18, 46];
const noteHeight = 24;
const serif = 'font-family="Zoo Serif, Georgia, serif" font-weight="640"';
const sans = 'font-family="Zoo Sans, Helvetica, Arial, sans-serif"';
const tones = { harm: harmInk, waits: colours.light['waits-ink'] };
const fills: Readonly<Record<AreaKind, string>> = { luck: 'url(#luck)', harm: violated! };

/**
 * @returns all maps of a lesson side by side, as an SVG with plain attributes, since some renderers ignore style
 * sheets.
 */
export function mapsSvg(atlas: Atlas): string {
  const { point, sheets, lasts, harm, title } = atlas;
  const heading = wrapLines(point, width - 2 * edge, 44);
  const each = (width - 2 * edge - scale - gap * (sheets.length - 1)) / sheets.length;
  const titles = sheets.map((sheet) => wrapLines(sheet.title, each, 18.5));
  const top = 62 + heading.length * 50 + Math.max(...titles.map(({ length }) => length)) * 22;
  const notes = Math.max(...sheets.map((sheet) => linesIn(sheet.notes ?? []))) + (atlas.wording ? 1 : 0);
  const room = { width: each, height: height - top - 148 - notes * noteHeight };
  const y = scaleLinear([lasts[1], lasts[2]], [room.height, 0]);
  const hasLuck = sheets.some(({ survey }) => harmsIn(survey).includes(1));
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" role="img" width="${width}" height="${height}" viewBox="0 0 ${width} ${height}">`,
    `<title>${escaped(point)}</title><rect width="100%" height="100%" fill="${ground}"/>`,
    `<pattern id="luck" width="9" height="9" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><rect width="4.5" height="9" fill="${violated}"/></pattern>`,
    ...heading.map((line, at) => text(edge, 84 + at * 50, line, `${serif} font-size="46" letter-spacing="-0.8"`)),
    ...mapTicks(lasts, room.height).map(({ ms, name }) =>
      text(edge + scale - 10, top + y(ms) + 6, name, `${small} text-anchor="end"`, soft),
    ),
    ...sheets.map((sheet, at) => {
      const left = edge + scale + at * (room.width + gap);
      return `<g transform="translate(${left} ${top})">${sheetOf(sheet, titles[at]!, atlas, room)}</g>`;
    }),
    keyOf(edge, 'harm', harm),
    ...(hasLuck ? [keyOf(edge + 60 + harm.length * 10, 'luck', 'the same, with bad luck')] : []),
    text(width - edge, height - 38, `Zootrope · ${title}`, `${small} text-anchor="end"`, soft),
    '</svg>',
  ].join('');
}

const small = `${sans} font-weight="500" font-size="17"`;

function sheetOf(
  { survey, notes = [] }: RemedyMap,
  title: readonly string[],
  { begins, wording }: Atlas,
  room: { width: number; height: number },
): string {
  const { before, strong, after } = captionOf(survey, wording);
  const x = scaleLinear([begins[1], begins[2]], [0, room.width]);
  const colour = survey.border ? harmInk : wording ? ink : wellInk;
  const [captionY, wrap] = [room.height + 54, wording ? noteHeight : 0];
  return [
    ...title.map((line, at) => text(0, (at - title.length + 1) * 22 - 12, line, `${serif} font-size="19"`)),
    `<rect width="${room.width}" height="${room.height}" fill="${panel}"/>`,
    ...areasOf(survey, room.width, room.height).map(({ ending, d }) => `<path fill="${fills[ending]}" d="${d}"/>`),
    `<rect width="${room.width}" height="${room.height}" rx="5" fill="none" stroke="${hair}"/>`,
    ...mapTicks(begins, room.width).map(({ ms, name }) =>
      text(x(ms), room.height + 21, name, `${small} text-anchor="middle"`, soft),
    ),
    `<text y="${captionY}" ${small} fill="${soft}">${before} <tspan ${wrap ? `x="0" dy="${wrap}" ` : ''}font-weight="700" font-size="21" fill="${colour}">${strong}</tspan> ${after}</text>`,
    ...notes.map((note, at) =>
      noteOf(note, captionY + wrap + 4 + (linesIn(notes.slice(0, at)) + 1) * noteHeight, room.width),
    ),
  ].join('');
}

function linesIn(notes: readonly MapNote[]): number {
  return notes.length + notes.filter(({ more }) => more).length;
}

function noteOf({ about, says: content, more, tone }: MapNote, y: number, right: number): string {
  const colour = tone ? tones[tone] : ink;
  return [
    text(0, y, about, small, soft),
    text(right, y, content, `${sans} font-weight="700" font-size="17" text-anchor="end"`, colour),
    more ? text(right, y + noteHeight - 3, more, `${small} text-anchor="end"`, colour) : '',
  ].join('');
}

function keyOf(x: number, ending: AreaKind, content: string): string {
  const sign = `<rect x="${x}" y="${height - 53}" width="17" height="17" rx="3" fill="${fills[ending]}"/>`;
  return sign + text(x + 26, height - 38, content, small);
}

function text(x: number, y: number, content: string, look: string, fill = ink): string {
  return `<text x="${x}" y="${y}" ${look} fill="${fill}">${escaped(content)}</text>`;
}
