import { markupOf } from '../../pictures/shapes/svg.ts';
import { escaped } from '../../text/escaped.ts';
import type { StaticView } from '../views/index.ts';
import { eventItem, pageOf } from './html-page.ts';
import { stepperScript } from './stepper-script.ts';
import { keptStops, steppable } from './steps.ts';

const limits = { maxStops: 200, maxPackedLength: 500_000 };

/**
 * @param lead the paragraph above the figure, unless it only repeats the title.
 * @returns an HTML page that needs no other file: the figure with Back and Next, and its steps in words.
 */
export function steppablePage(view: StaticView, lead?: string): string {
  const { title, stops } = view;
  const listed = keptStops(view, limits.maxStops).map((stop) => stops[stop]!);
  const body = [
    ...(lead === undefined || lead === title ? [] : [`<p>${escaped(lead)}</p>`]),
    `<main data-zootrope-page>${steppable(view, true, limits).map(markupOf).join('')}</main>`,
  ];
  if (stops.length > 1)
    body.push(
      `<h2>${listed.length < stops.length ? `${listed.length} of the ${stops.length}` : 'All'} steps</h2>`,
      `<ol>\n${listed.map(({ time, text }) => eventItem(time, text)).join('\n')}\n</ol>`,
      `<script>${stepperScript}</script>`,
    );
  return pageOf(title, body.join('\n'), listed.some(({ time }) => time.length > 7) ? 7.5 : undefined);
}
