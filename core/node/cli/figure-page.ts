import { eventTimes } from '../../pictures/timeline/event-times.ts';
import type { Timeline } from '../../pictures/timeline/timeline.ts';
import { svgOf } from '../../pictures/timeline/timeline-svg.ts';
import { escaped } from '../../text/escaped.ts';
import { eventItem, pageOf } from '../docs/html-page.ts';

interface Page {
  title: string;
  /** The paragraph above the figure. */
  lead: string;
  figure: Timeline;
  height: number;
  /** Paragraphs below the figure, in HTML. */
  notes: readonly string[];
}

/** @returns a figure with its events as one HTML page that needs no other file. */
export function figurePage({ title, lead, figure, height, notes }: Page): string {
  const events = toldEvents(figure);
  const svg = (width: number) => svgOf(figure, { width, height, title, nowMs: figure.endMs, explains: true });
  const body = `<p>${escaped(lead)}</p>
<div class="wide">${svg(800)}</div>
<div class="narrow">${svg(340)}</div>
${notes.map((note) => `<p>${note}</p>\n`).join('')}<ol>
${events.join('\n')}
</ol>`;
  return pageOf(title, body, figure.startedAtMs === undefined ? undefined : 7.5);
}

/** @returns a timeline's events, with times of day if it has a start time. */
function toldEvents({ startedAtMs, told, endMs }: Timeline): string[] {
  const shown = told.filter(({ atMs }) => atMs <= endMs);
  const times =
    startedAtMs === undefined
      ? shown.map(({ atMs }) => `${(atMs / 1000).toFixed(1)} s`)
      : eventTimes(
          shown.map(({ atMs }) => startedAtMs + atMs),
          startedAtMs + endMs,
        );
  return shown.map(({ text }, at) => eventItem(times[at]!, text));
}
