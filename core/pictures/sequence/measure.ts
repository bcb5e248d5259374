/** A diagram is mostly text, and pins each line to its width. With estimated widths, the lines would be visibly stretched. */
import { textWidth } from '../shapes/shape.ts';

export interface SequenceFont {
  size: number;
  isBold: boolean;
}

export const fonts = {
  plain: { size: 13, isBold: false },
  bold: { size: 13, isBold: true },
  small: { size: 12, isBold: false },
} as const;

/** @param letters by their width in Arial, in hundredths of the font size. */
function widthTable(letters: Record<number, string>): Map<string, number> {
  return new Map(
    Object.entries(letters).flatMap(([width, all]) => all.split('').map((letter) => [letter, Number(width) / 100])),
  );
}

const plainWidths = widthTable({
  '19': "'",
  '22': 'ijl‘’',
  '26': '|',
  '28': ' !,./:;I[\\]ft·',
  '33': '()-`r{}“”',
  '35': '"',
  '39': '*',
  '47': '^',
  '50': 'Jcksvxyz',
  '55': '≤≥≠',
  '56': '#$0123456789?L_abdeghnopqu–',
  '58': '+<=>~×−',
  '61': 'FTZ',
  '67': '&ABEKPSVXY',
  '72': 'CDHNRUw',
  '78': 'GOQ',
  '83': 'Mm',
  '89': '%',
  '94': 'W',
  '100': '…—→←',
  '102': '@',
});
const boldWidths = widthTable({
  '24': "'",
  '28': ' ,./I\\ijl|‘’·',
  '33': '!()-:;[]`ft',
  '39': '*r{}',
  '47': '"',
  '50': 'z“”',
  '55': '≤≥≠',
  '56': '#$0123456789J_aceksvxy–',
  '58': '+<=>^~×−',
  '61': '?FLTZbdghnopqu',
  '67': 'EPSVXY',
  '72': '&ABCDHKNRU',
  '78': 'GOQw',
  '83': 'M',
  '89': '%m',
  '94': 'W',
  '98': '@',
  '100': '…—→←',
});

export function measure(text: string, { size, isBold }: SequenceFont): number {
  const widths = isBold ? boldWidths : plainWidths;
  let width = 0;
  for (const letter of text) width += widths.get(letter) ?? textWidth(letter, 1.05, isBold);
  return width * size;
}
