import type { Figure } from '../../../core/pictures/frame/figure/figure.ts';
import { timelineDrawing } from '../../../core/pictures/frame/figure/timeline-drawing.ts';
import { svgFile } from '../../../core/pictures/frame/figure/in-page.ts';
import { markupOf } from '../../../core/pictures/frame/figure/svg.ts';
import { download, fileNameOf } from '../../views/share/download.ts';

export function savePicture(figure: Figure, title: string | undefined): void {
  const labels = { title: title ?? 'A run in a few sentences', heading: title };
  const svg = markupOf(svgFile(timelineDrawing(figure, 'wide'), labels));
  download(`${fileNameOf((title ?? '').toLowerCase()) || 'run'}.svg`, svg, 'image/svg+xml');
}
