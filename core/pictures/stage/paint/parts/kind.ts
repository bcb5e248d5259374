/** A part is something that a card or a panel holds, such as a queue or a breaker. Its data is a `StagePart`. */
import type { Box } from '../../../shapes/shape.ts';
import type { Scene } from '../scene.ts';
import type { Instant } from '../../track.ts';

export type NameLookup = (participant: string) => string;

export interface PartKind<Part> {
  draw: (scene: Scene, part: Part, room: Box) => void;
  /** What a screen reader hears, if the part adds anything to its box's status. */
  describe: (part: Part, now: Instant, nameOf: NameLookup) => string | undefined;
  room: (part: Part) => PartRoom;
}

/** The space that a part asks for. */
export interface PartRoom {
  /** Its share of a panel, relative to the other parts. Most have 4. */
  weight: number;
  /** In a story that is laid out in rows: how many pixels of spare height it can use. */
  growth?: number;
  /** In rows, its panel gets a taller body. */
  isTall?: boolean;
}
