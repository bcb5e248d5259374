import { markupOf } from '../../pictures/shapes/svg.ts';
import { excerptAtRow } from '../../pictures/sequence/excerpt.ts';
import { mermaidSequence } from '../../pictures/sequence/mermaid-sequence.ts';
import type { Sequence } from '../../pictures/sequence/sequence.ts';
import { steppablePage } from '../docs/steppable-page.ts';
import { staticSequence } from '../views/static-view.ts';
import type { FigureFormat } from './figure-format.ts';
import type { Options } from './options.ts';

/** @returns the file that shows a design's diagram. */
export function renderSequence(sequence: Sequence, format: FigureFormat, options: Options, caption?: string): string {
  if (format === 'mermaid') return `${mermaidSequence(excerptAtRow(sequence))}\n`;
  const view = staticSequence(sequence, options, caption);
  return format === 'html' ? steppablePage(view) : `${markupOf(view.draw(view.initial, 'file'))}\n`;
}
