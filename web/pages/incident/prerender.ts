import { render } from 'svelte/server';
import { svgContent, escaped, toldIn } from '../../../core/frame/figure/svg.ts';
import { openIncident } from './answer.ts';
import type { ExampleIncident } from './dropped.ts';
import IncidentPage from './IncidentPage.svelte';

/** The size of the figure in a window of 1280 × 800, and on a phone. */
const rooms = { wide: { width: 624, height: 340 }, small: { width: 328, height: 340 } };

interface ExampleFile {
  name: string;
  bytes: Uint8Array;
}

/** @returns the page as it opens, as HTML; and its example as data. */
export function firstParts(files: readonly ExampleFile[]): { first: string; example: string } {
  const opened = files.map(({ name, bytes }) => ({
    name,
    bytes: bytes.length,
    head: bytes.subarray(0, 300),
    pieces: () => [bytes],
  }));
  const incident = openIncident(opened, () => true).incidentAt(0);
  const { figure } = incident.drawing;
  const still = Object.entries(rooms).map(([name, room]) => {
    const box = `viewBox="0 0 ${room.width} ${room.height}"`;
    return `<svg class="${name}" ${box} role="img" aria-label="${escaped(toldIn(figure))}">${svgContent(figure, room)}</svg>`;
  });
  const example: ExampleIncident = {
    files: files.map(({ name, bytes }) => ({ name, base64: btoa(String.fromCharCode(...bytes)) })),
    incident,
  };
  return {
    first: render(IncidentPage, { props: { example, still: still.join('') } }).body,
    example: JSON.stringify(example).replaceAll('<', '\\u003c'),
  };
}
