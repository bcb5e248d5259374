import type { Box } from '../figure/shape.ts';
import { memoryWords } from './call-words.ts';
import { drawCaption, winding } from './draw-work.ts';
import type { Scene } from './scene.ts';
import type { PartOf } from './stage.ts';
import { valueAt } from './track.ts';

const litMs = 700;

/** A tag for each key whose last answer a cache still has. It lights up when that answer is served. */
export function drawMemory(scene: Scene, part: PartOf<'memory'>, room: Box): void {
  const { pen, now } = scene;
  const { pitch, spot } = winding(drawCaption(scene, room, memoryWords(part, now), 'ink'), part.keys.length, 30);
  for (const [index, key] of part.keys.entries()) {
    const { untilMs = 0, servedMs = -Infinity } = valueAt(key, now) ?? {};
    const [[x, y], dx, dy] = [spot(index), pitch * 0.44, pitch * 0.3];
    const look = untilMs <= now.atMs ? 'trough' : now.atMs - servedMs < litMs ? 'solid holds' : 'pale holds';
    pen.polygon(look, [x - dx, y], [x - dx / 3, y - dy], [x + dx, y - dy], [x + dx, y + dy], [x - dx / 3, y + dy]);
  }
}
