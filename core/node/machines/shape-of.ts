/** Ties a shape to the type that it describes, so that an option without a check doesn't compile. */

import type { Alternatives, OptionCheck } from './valid-shape.ts';

/**
 * Returns a shape unchanged: `shapeOf<HedgeOptions>()({ … })`. It compiles only if both have the same fields, kinds and
 * words, at every depth. The compiler's message has the path of each difference.
 */
export function shapeOf<Options>(): <const Shape>(shape: Shape & Matching<Options, Shape>) => Shape {
  return (shape) => shape;
}

export type Matching<Options, Shape> =
  Differences<Options, Alternatives<Shape>, 'options'> extends infer Found
    ? [Found] extends [never]
      ? unknown
      : { differences: Found }
    : never;

/** `Type` and `Shape` are unions of alternatives. A check that stands alone answers for all of its value. */
type Differences<Type, Shape, Path extends string> = [NonNullable<Shape>] extends [OptionCheck]
  ? [NonNullable<Shape>] extends [never]
    ? `${Path} has no check`
    : never
  : | ([Extract<Shape, OptionCheck>] extends [never] ? ValueDifferences<Type, Shape, Path> : never)
    | ListDifferences<ItemOf<Type>, ItemOf<Shape>, `${Path}[]`>
    | KindDifferences<RecordOf<Type>, RecordOf<Shape>, Path>;

type ValueDifferences<Type, Shape, Path extends string> =
  | `${Path} has no check for ${Exclude<ValueOf<Type>, ValueOf<Shape>>}`
  | `${Path} can't be ${Exclude<Extract<Shape, string>, Type>}`;

/** One number or boolean in a shape stands for any. */
type ValueOf<Value> = Value extends number ? 'a number' : Value extends boolean ? 'a boolean' : Extract<Value, string>;

type ListDifferences<Type, Shape, Path extends string> = [Type] extends [never]
  ? never
  : Differences<Type, Alternatives<Shape>, Path>;

type ItemOf<Value> = Value extends readonly (infer Item)[] ? Item : never;
type RecordOf<Value> = Exclude<Extract<Value, object>, OptionCheck | readonly unknown[]>;

/** Objects of the same `kind` are compared together, and so are all that have none. */
type KindDifferences<Type, Shape, Path extends string, Kind = KindOf<Type | Shape>> = Kind extends string
  ? FieldDifferences<OfKind<Type, Kind>, OfKind<Shape, Kind>, Kind extends '' ? Path : `${Path}(${Kind})`>
  : never;

type KindOf<Value> = Value extends { kind: infer Kind } ? Kind : '';
type OfKind<Value, Kind> = Value extends unknown ? (Kind extends KindOf<Value> ? Value : never) : never;

type FieldDifferences<Type, Shape, Path extends string, Name = NameOf<Type | Shape>> = Name extends string
  ? Name extends NameOf<Type>
    ? Name extends 'kind'
      ? [Shape] extends [never]
        ? `${Path} has no check`
        : never
      : Differences<FieldOf<Type, Name>, Alternatives<CertainFieldOf<Shape, Name>>, `${Path}.${Name}`>
    : `${Path}.${Name} is not an option`
  : never;

type NameOf<Value> = Value extends unknown ? keyof Value : never;
type FieldOf<Value, Name> = Value extends unknown ? Value[Name & keyof Value] : never;
/** A preset that serves as a shape need not have the optional fields of its type. */
type CertainFieldOf<Shape, Name extends string> = Shape extends Record<Name, infer Field> ? Field : never;
