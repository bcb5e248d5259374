import type { DrawingPainter } from '../../core/pictures/stage/paint/scene.ts';

const painters = import.meta.glob<DrawingPainter>('../../core/pictures/drawings/*/paint.ts', { import: 'default' });

/** Downloads one drawing's painter. Without a name, it downloads nothing. */
export async function loadPainter(name: string | undefined): Promise<DrawingPainter | undefined> {
  return name === undefined ? undefined : painters[`../../core/pictures/drawings/${name}/paint.ts`]!();
}
