import type { Timeline } from '../pictures/timeline/timeline.ts';
import { fillLines } from '../pictures/shapes/shape.ts';
import { svgOf } from '../pictures/timeline/timeline-svg.ts';
import { escaped } from '../text/escaped.ts';

const [width, margin, size, lineHeight] = [800, 16, 16, 23];

interface PictureOptions {
  title: string;
  lead: string;
  /** The figure's own height. */
  height: number;
  /** Follows the reader's preference by default. */
  theme?: 'light';
}

/** @returns a standalone SVG with the headline above the figure. */
export function incidentSvg(figure: Timeline, { title, lead, height, theme }: PictureOptions): string {
  // DejaVu Sans, often the only font on a CI machine, is wider than the measured Arial.
  const lines = fillLines(lead, (width - 2 * margin) / 1.15, size);
  const top = 40 + lines.length * lineHeight + 10;
  const text = (line: string, at: number, look = '') => `<text x="${margin}" y="${at}"${look}>${escaped(line)}</text>`;
  const inner = svgOf(figure, { width: width - 2 * margin, height, title, nowMs: figure.endMs, theme });
  const all = top + height + margin;
  return (
    `<svg xmlns="http://www.w3.org/2000/svg" direction="ltr" width="${width}" height="${all}" viewBox="0 0 ${width} ${all}">` +
    `<title>${escaped(title)}</title><style>.page{fill:#fbfaf6}.lead{fill:#1d1f23;font:${size}px system-ui,sans-serif}` +
    `${theme === 'light' ? '' : '@media screen and (prefers-color-scheme:dark){.page{fill:#14161a}.lead{fill:#e9e6df}}'}</style>` +
    `<rect class="page" width="${width}" height="${all}"/><g class="lead">${text(title, 30, ' font-weight="bold"')}` +
    `${lines.map((line, at) => text(line, 56 + at * lineHeight)).join('')}</g>${inner.replace('<svg ', `<svg x="${margin}" y="${top}" `)}</svg>\n`
  );
}
