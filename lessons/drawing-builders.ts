/**
 * The builders of all drawings. A drawing that serves one lesson is in that lesson's `drawing` folder, and those that several lessons
 * share are in `core/pictures/drawings`.
 */
import type { StoryScene } from '../core/pictures/stage/read/cast.ts';
import type { DrawingBuilder } from '../core/pictures/stage/read/drawing-builder.ts';
import cacheTiers from './latency-aware-cache/drawing/build.ts';
import cascade from './retry-storm/drawing/build.ts';
import dashboard from './two-holders/drawing/build.ts';
import doorway from './timing-not-load/drawing/build.ts';
import election from './leader-election/drawing/build.ts';
import ledger from '../core/pictures/drawings/ledger/build.ts';
import lockBoard from '../core/pictures/drawings/lock-board/build.ts';
import tickets from '../core/pictures/drawings/tickets/build.ts';
import twoReplicas from './clocks/drawing/build.ts';
import workerPool from './kazoo-retry/drawing/build.ts';

/** By the name with which a lesson's scene chooses the drawing. */
export const builders = {
  'cache-tiers': cacheTiers,
  cascade,
  dashboard,
  doorway,
  election,
  ledger,
  'lock-board': lockBoard,
  tickets,
  'two-replicas': twoReplicas,
  'worker-pool': workerPool,
};

export type DrawingName = keyof typeof builders;

type TypesOf<Name extends DrawingName> =
  (typeof builders)[Name] extends DrawingBuilder<infer Data, infer Options> ? { data: Data; options: Options } : never;
export type DrawingData<Name extends DrawingName> = TypesOf<Name>['data'];

/** A drawing's name, with options if its builder takes any. */
export type DrawingChoice = {
  [Name in DrawingName]: TypesOf<Name>['options'] extends never
    ? { name: Name }
    : undefined extends TypesOf<Name>['options']
      ? { name: Name; options?: TypesOf<Name>['options'] }
      : { name: Name; options: TypesOf<Name>['options'] };
}[DrawingName];

/** @throws {RangeError} if the scene names a drawing that has no row. */
export function builderOf({ drawing }: StoryScene = {}): DrawingBuilder | undefined {
  if (!drawing) return undefined;
  if (Object.hasOwn(builders, drawing.name)) return builders[drawing.name as DrawingName];
  throw new RangeError(
    `Unknown drawing "${drawing.name}". lessons/drawing-builders.ts has: ${Object.keys(builders).join(', ')}`,
  );
}
