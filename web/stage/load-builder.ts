import type { DrawingBuilder } from '../../core/pictures/stage/read/drawing-builder.ts';

const builders = import.meta.glob<DrawingBuilder>('../../core/pictures/drawings/*/build.ts', { import: 'default' });

/** Downloads one drawing's builder. Without a name, it downloads nothing. */
export async function loadBuilder(name: string | undefined): Promise<DrawingBuilder | undefined> {
  return name === undefined ? undefined : builders[`../../core/pictures/drawings/${name}/build.ts`]!();
}
