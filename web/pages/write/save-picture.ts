import { naturalRoom } from '../../../core/frame/figure/natural-height.ts';
import type { Figure } from '../../../core/frame/figure/figure.ts';
import { svgOf } from '../../../core/frame/figure/svg.ts';
import { download, fileNameOf } from '../../views/share/download.ts';

export function savePicture(figure: Figure, title: string | undefined): void {
  const svg = svgOf(figure, { ...naturalRoom(figure, 800), title: title ?? 'A run in a few sentences' });
  download(`${fileNameOf((title ?? '').toLowerCase()) || 'run'}.svg`, svg, 'image/svg+xml');
}
