/** What the fallacies' pictures share. */

import type { Box } from '../../../core/pictures/shapes/shape.ts';
import type { Point } from '../../../core/pictures/shapes/canvas.ts';
import { distanceBetween, mix, Pen } from '../../../core/pictures/stage/paint/pen.ts';

/** The usual sizes, on a desktop and on a phone. */
export const figureSizes = { wide: { width: 640, height: 330 }, small: { width: 328, height: 270 } };

const clampShare = (share: number): number => Math.max(0, Math.min(1, share));
export const rightOf = ({ x, width }: Box): number => x + width;
export const centreOf = ({ x, width }: Pick<Box, 'x' | 'width'>): number => x + width / 2;

/** A pen that knows its picture's size, and can draw the shop's things. */
export class FallacySheet extends Pen {
  readonly width: number;
  readonly height: number;
  readonly isWide: boolean;
  /** Of ordinary text. */
  readonly size: number;

  constructor(width: number, height: number) {
    super();
    this.width = width;
    this.height = height;
    this.isWide = width >= 480;
    this.size = this.isWide ? 15 : 13;
  }

  /** A participant, with its name at the top. */
  panel(box: Box, name: string, look = 'box'): void {
    this.rect(look, { x: box.x + 1, y: box.y + 1, width: box.width - 2, height: box.height - 2 }, 10);
    this.text('strong ink', [centreOf(box), box.y + 18], name, this.size + 1);
  }

  write(look: string, at: Point, text: string, anchor: 'start' | 'middle' | 'end' = 'middle'): void {
    this.text(look, at, text, this.size, anchor);
  }

  /** A message's way, which stays in the picture. It has a dot at its tip until `share` is 1. */
  arrow(tone: string, from: Point, to: Point, share = 1): void {
    const tip = mix(from, to, clampShare(share));
    this.line(`line ${tone}`, from, tip);
    if (share < 1) return this.dot(`fill ${tone}`, tip, 5);
    const [x, y] = mix(to, from, 8 / distanceBetween(from, to));
    const across = (to[1] - y) / 2;
    const down = (to[0] - x) / 2;
    this.polygon(`fill ${tone}`, to, [x - across, y + down], [x + across, y - down]);
  }

  cross(tone: string, [x, y]: Point, radius = 5): void {
    for (const side of [-1, 1])
      this.line(`line thick round ${tone}`, [x - radius, y - side * radius], [x + radius, y + side * radius]);
  }

  parcel(tone: string, [x, y]: Point, radius = 9): void {
    this.rect(`fill ${tone}`, { x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius }, 2);
    this.rect('backdrop', { x: x - radius / 5, y: y - radius, width: radius / 2.5, height: radius * 0.8 });
  }

  /** A word on a tinted ground. */
  chip(tone: string, [x, y]: Point, text: string, width: number, height = 22): void {
    this.rect(`ground ${tone}`, { x: x - width / 2, y: y - height / 2, width, height }, 5);
    this.write('strong ink', [x, y], text);
  }

  /** The place of something that isn't there. */
  vacancy(tone: string, [x, y]: Point, width: number, height = 22): void {
    this.rect(`dashed ${tone}`, { x: x - width / 2, y: y - height / 2, width, height }, 5);
  }
}
