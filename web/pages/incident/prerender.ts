import { render } from 'svelte/server';
import { svgContent, describeInWords } from '../../../core/pictures/timeline/timeline-svg.ts';
import { embeddedJson, type PageParts, responsiveSvg, toHtml, trusted } from '../../html.ts';
import { openIncident } from './answer.ts';
import type { ExampleIncident } from './file-selection.ts';
import IncidentPage from './IncidentPage.svelte';

/** The size of the figure in a window of 1280 × 800, and on a phone. */
const rooms = { wide: { width: 624, height: 340 }, small: { width: 328, height: 340 } };

/** The opening page with its example, and the example as data. */
export function prerender(parts: Record<string, string>): PageParts {
  const files = JSON.parse(parts['files']!) as ExampleIncident['files'];
  const opened = files.map(({ name, base64 }) => {
    const bytes = Uint8Array.from(atob(base64), (char) => char.charCodeAt(0));
    return { name, bytes: bytes.length, head: bytes.subarray(0, 300), pieces: () => [bytes] };
  });
  const example: ExampleIncident = { files, incident: openIncident(opened, () => true).incidentAt(0) };
  const { figure } = example.incident.drawing;
  const still = toHtml(responsiveSvg(rooms, describeInWords(figure), (room) => svgContent(figure, room)));
  return { first: trusted(render(IncidentPage, { props: { example, still } }).body), example: embeddedJson(example) };
}
