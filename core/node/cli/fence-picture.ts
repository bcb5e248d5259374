/** A fence's picture as a file, with a stamp that says what it shows. */
import { readFence } from '../../embedding/fence/read-spec.ts';
import type { Fence } from '../docs/fences.ts';
import { type PictureStamp, stampedRun, withStamp } from '../docs/picture-stamp.ts';
import { playedDesign, playedFence } from './fence-at-line.ts';
import { renderFence } from './render-fence.ts';

export interface FencePicture {
  svg: string;
  stamp: PictureStamp;
}

/** @param fence one that has passed its check. @returns what `zootrope figure` draws of it, with a stamp. */
export async function fencePicture(fence: Fence, page: string, runModules: boolean | undefined): Promise<FencePicture> {
  const run = stampedRun(fence, page, runModules);
  const played =
    'design' in run
      ? playedDesign(run.design.sequence!, run.design.spec)
      : playedFence(readFence(fence.text), run.checked);
  return { svg: withStamp(await renderFence(played, { format: 'svg' }), run.stamp), stamp: run.stamp };
}
