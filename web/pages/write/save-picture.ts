import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import { timelineDrawing } from '../../../core/pictures/timeline/timeline-drawing.ts';
import { svgFile } from '../../../core/pictures/shapes/in-page.ts';
import { markupOf } from '../../../core/pictures/shapes/svg.ts';
import { download, fileNameOf } from '../../views/share/download.ts';

export function savePicture(figure: Timeline, title: string | undefined): void {
  const labels = { title: title ?? 'A run in a few sentences', heading: title };
  const svg = markupOf(svgFile(timelineDrawing(figure, 'wide'), labels));
  download(`${fileNameOf((title ?? '').toLowerCase()) || 'run'}.svg`, svg, 'image/svg+xml');
}
