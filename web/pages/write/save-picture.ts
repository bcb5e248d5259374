import { notesHeight } from '../../../core/frame/figure/plan-notes.ts';
import type { Figure } from '../../../core/frame/figure/figure.ts';
import { svgOf } from '../../../core/frame/figure/svg.ts';
import { download, fileNameOf } from '../../views/share/download.ts';

export function savePicture(figure: Figure, title: string | undefined): void {
  const height = Math.max(300, 60 + 80 * figure.lanes.length) + notesHeight(figure, { width: 800 });
  const svg = svgOf(figure, { width: 800, height, title: title ?? 'A run in a few sentences' });
  download(`${fileNameOf((title ?? '').toLowerCase()) || 'run'}.svg`, svg, 'image/svg+xml');
}
