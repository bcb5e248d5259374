import { type Box, touch } from '../../shapes/shape.ts';
import { textBox } from '../../shapes/canvas.ts';
import type { Scene } from './scene.ts';

/** Whether a box lies on the letters of a text that is drawn already. */
export function coversText({ shapes }: Pick<Scene, 'shapes'>, box: Box): boolean {
  return shapes.some((shape) => {
    if (shape.is !== 'text') return false;
    const { x, y, width, height } = textBox(shape.text, shape.x, shape.y, shape.size, shape.anchor, false);
    return touch(box, { x: x + width * 0.1, y: y + height / 3, width: width * 0.8, height: height / 3 });
  });
}
