import type { Figure } from '../../frame/figure/figure.ts';
import { svgOf } from '../../frame/figure/svg.ts';
import { escaped } from '../../text/escaped.ts';
import { eventItem, pageOf, toldEvents } from '../docs/html-page.ts';

interface Page {
  title: string;
  /** The paragraph above the figure. */
  lead: string;
  figure: Figure;
  height: number;
  /** Paragraphs below the figure, in HTML. */
  notes: readonly string[];
}

/** @returns a figure with its events as one HTML page that needs no other file. */
export function figurePage({ title, lead, figure, height, notes }: Page): string {
  const events = toldEvents(figure).map(({ time, text }) => eventItem(time, text));
  const svg = (width: number) => svgOf(figure, { width, height, title, nowMs: figure.endMs });
  const body = `<p>${escaped(lead)}</p>
<div class="wide">${svg(800)}</div>
<div class="narrow">${svg(340)}</div>
${notes.map((note) => `<p>${note}</p>\n`).join('')}<ol>
${events.join('\n')}
</ol>`;
  return pageOf(title, body, figure.startedAtMs === undefined ? undefined : 7.5);
}
