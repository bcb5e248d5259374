import { UsageError } from '../../text/usage-error.ts';
import type { Options } from './options.ts';

export type FigureFormat = 'svg' | 'html' | 'mermaid';
const formatByExtension = new Map<string, FigureFormat>([
  ['svg', 'svg'],
  ['html', 'html'],
  ['mmd', 'mermaid'],
]);

/** Pipes and devices have no extension, and get the SVG by default. */
export function readFormat({ format, out = '' }: Options): FigureFormat {
  const [, extension] = /\.(\w+)$/.exec(out) ?? [];
  const implied = formatByExtension.get(extension ?? '');
  if (format === undefined) {
    if (implied || extension === undefined) return implied ?? 'svg';
    throw new UsageError(`--out takes a name that ends in .svg, .html or .mmd, not "${out}"`);
  }
  const chosen = [...formatByExtension.values()].find((known) => known === format);
  if (!chosen) throw new UsageError(`--format takes svg, html or mermaid, not "${format}"`);
  if (implied && implied !== chosen)
    throw new UsageError(`--format ${format} contradicts --out ${out}; change one of them`);
  return chosen;
}
