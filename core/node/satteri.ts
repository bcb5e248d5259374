import { fileURLToPath } from 'node:url';
import { fenceMarkup, type FenceOptions } from './docs/fence-figure.ts';
import { fenceKind } from './docs/fences.ts';

export type { FenceOptions };

/** The fields of a code block that are used here. */
interface Code {
  lang?: string | null;
  meta?: string | null;
  value: string;
  position?: { start: { line: number } } | undefined;
}

/** Draws the fences named `zootrope`, `js zootrope` or `ts zootrope`, for Sätteri, Astro 7’s Markdown processor: `mdastPlugins: [zootrope()]`. */
export default function zootrope(options?: FenceOptions) {
  return {
    name: 'zootrope',
    options: { position: true },
    code(
      { lang, meta, value, position }: Code,
      { fileURL }: { fileURL?: URL | undefined },
    ): { rawHtml: string } | undefined {
      const kind = fenceKind(`${lang} ${meta}`, value);
      if (!kind) return undefined;
      const file = fileURL ? fileURLToPath(fileURL) : 'page';
      return { rawHtml: fenceMarkup(value, { file, firstLine: (position?.start.line ?? 0) + 1, kind }, options) };
    },
  };
}
