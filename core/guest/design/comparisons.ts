/** Watches the comparisons that a claim makes. */

import { participants } from './participant.ts';
import { idOf, isConstant, packGraph } from './pack.ts';
import { running } from './process.ts';
import { valuesIn } from './values-in.ts';

export function noteLeftSide<T>(left: T): T {
  const { stage, reading } = running();
  if (stage === 'judging') reading.leftSides.push(left);
  return left;
}

export function noteRightSide<T>(right: T, isEquality: boolean): T {
  const { stage, reading } = running();
  if (stage !== 'judging') return right;
  const left = reading.leftSides.pop();
  reading.gaps.push(numberOf(left) - numberOf(right));
  if (isEquality && left !== right && isData(left) && isData(right)) assertNoCopies(left, right);
  return right;
}

const numberOf = (value: unknown): number =>
  typeof value === 'number' ? value : value === null || value instanceof Date ? Number(value) : NaN;

const isData = (value: unknown): value is object => typeof value === 'object' && value !== null && !idOf(value);

/** A claim may compare every row with every other, so each answer is computed once in a reading. */
function oncePerReading<T>(compute: (object: object) => T): (object: object) => T {
  let reading: object | undefined;
  let known = new Map<object, T>();
  return (object) => {
    if (reading !== running().reading) known = new Map();
    reading = running().reading;
    if (!known.has(object)) known.set(object, compute(object));
    return known.get(object)!;
  };
}

const contentOf = oncePerReading(packGraph);

const holderOf = oncePerReading((object) =>
  [...participants().values()].find(({ fields }) => valuesIn(fields.held()).has(object)),
);

/** Every message is a copy, so `===` is false even for what the author thinks of as one object. */
function assertNoCopies(left: object, right: object): void {
  if ((isConstant(left) && isConstant(right)) || contentOf(left) !== contentOf(right)) return;
  const one = holderOf(left);
  const other = holderOf(right);
  const holder = isConstant(left) ? other : isConstant(right) ? one : undefined;
  if (holder)
    throw new TypeError(
      `${holder.column.name} has only a copy of this object, as a first value or from a message. Compare an id`,
    );
  if (one && other && one !== other)
    throw new TypeError(
      `${one.column.name} and ${other.column.name} each have their own copy of this object, so they are never the same. Compare an id`,
    );
}
