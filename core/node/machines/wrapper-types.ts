/** How a wrapper's parameters and result follow from those of the function that it wraps. */

import type { CallOptions } from './work.ts';

/** Any function, async or not. */
// oxlint-disable-next-line typescript/no-explicit-any -- an inline function's parameters get this type unless they have one
export type WorkFunction = (...args: any[]) => unknown;

interface AnyWrapper {
  with: (options: never) => unknown;
  subscribe: unknown;
  actors: unknown;
}

/** The function inside all wrappers. */
export type InnermostOf<F extends WorkFunction> = '~work' extends keyof F ? Extract<F['~work'], WorkFunction> : F;

/** The parameters of the innermost function. Unlike those of a wrapper, they are known even if their types are type parameters. */
export type ArgumentsOf<F extends WorkFunction> = Parameters<InnermostOf<F>>;

/** The parameters and result of each overload. TypeScript can't list them by recursion if one is generic, and got has 31. */
// prettier-ignore
type Overloads<F> = F extends {
  (...args: infer A1): infer R1; (...args: infer A2): infer R2; (...args: infer A3): infer R3;
  (...args: infer A4): infer R4; (...args: infer A5): infer R5; (...args: infer A6): infer R6;
  (...args: infer A7): infer R7; (...args: infer A8): infer R8; (...args: infer A9): infer R9;
  (...args: infer A10): infer R10; (...args: infer A11): infer R11; (...args: infer A12): infer R12;
  (...args: infer A13): infer R13; (...args: infer A14): infer R14; (...args: infer A15): infer R15;
  (...args: infer A16): infer R16; (...args: infer A17): infer R17; (...args: infer A18): infer R18;
  (...args: infer A19): infer R19; (...args: infer A20): infer R20; (...args: infer A21): infer R21;
  (...args: infer A22): infer R22; (...args: infer A23): infer R23; (...args: infer A24): infer R24;
  (...args: infer A25): infer R25; (...args: infer A26): infer R26; (...args: infer A27): infer R27;
  (...args: infer A28): infer R28; (...args: infer A29): infer R29; (...args: infer A30): infer R30;
  (...args: infer A31): infer R31; (...args: infer A32): infer R32;
}
  ? WithoutRepeats<[
      [A1, R1], [A2, R2], [A3, R3], [A4, R4], [A5, R5], [A6, R6], [A7, R7], [A8, R8],
      [A9, R9], [A10, R10], [A11, R11], [A12, R12], [A13, R13], [A14, R14], [A15, R15], [A16, R16],
      [A17, R17], [A18, R18], [A19, R19], [A20, R20], [A21, R21], [A22, R22], [A23, R23], [A24, R24],
      [A25, R25], [A26, R26], [A27, R27], [A28, R28], [A29, R29], [A30, R30], [A31, R31], [A32, R32],
    ]>
  : never;

/** A function with fewer overloads repeats its first. */
type WithoutRepeats<List> = List extends [infer First, infer Second, ...infer Rest]
  ? [First, Second] extends [Second, First]
    ? WithoutRepeats<[First, ...Rest]>
    : List
  : List;

/** What any of a function's overloads takes first. */
export type FirstArgumentOf<F> = Overloads<F>[number][0][0];

/** Keeps a function's signatures and makes its properties unusable. TypeScript can't copy a generic signature in any other way. */
export type SignaturesOf<F, Except = never> = [Exclude<keyof F, Except>] extends [never]
  ? F
  : F & { readonly [Key in Exclude<keyof F, Except>]: never };

type AsyncOverloads<List> = List extends [[infer Args extends unknown[], infer Result], ...infer Rest]
  ? ((...args: Args) => Promise<Awaited<Result>>) & AsyncOverloads<Rest>
  : unknown;

/** Its union has `false` if a result isn't a promise, or has more methods than one, as those of got and ky do. */
type IsPlainPromise<Result> = unknown extends Result
  ? false
  : Result extends Promise<unknown>
    ? [Exclude<keyof Result, keyof Promise<unknown>>] extends [never]
      ? true
      : false
    : false;

/** The members of a wrapper, which replace any of the same name. */
type WrapperMember = 'with' | 'subscribe' | 'actors' | 'state' | 'isolate' | 'disable' | 'observe' | 'trip' | 'reset';

type WrappedSignatures<F> =
  false extends IsPlainPromise<Overloads<F>[number][1]>
    ? AsyncOverloads<Overloads<F>>
    : SignaturesOf<F, WrapperMember> & AsyncOverloads<Overloads<F>>;

type WithSignatures<Signatures> = Signatures & {
  with(options: CallOptions): Signatures;
  /** Exists only as a type, from which the next wrapper takes the signatures. */
  readonly '~signatures'?: Signatures;
};

/** `F` with only its last signature, and no type parameters. */
type OneSignature<F> = F extends (...args: infer Args) => infer Result
  ? [keyof F] extends [never]
    ? (...args: Args) => Result
    : ((...args: Args) => Result) & Pick<F, keyof F>
  : never;

type SignaturesBeyondPolicy<F extends WorkFunction> = 0 extends 1 & F
  ? unknown
  : '~signatures' extends keyof F
    ? WithSignatures<NonNullable<F['~signatures']>>
    : F extends AnyWrapper
      ? unknown
      : OneSignature<F> extends F
        ? unknown
        : WithSignatures<WrappedSignatures<F>>;

/**
 * The further signatures of a wrapper around an overloaded or generic function, such as `axios`. You never need to
 * write this type. Type parameters are kept if the function returns a plain promise and doesn't come from
 * {@link withContext}, and otherwise become `unknown`.
 */
export type MoreSignatures<F> =
  // The `infer` keeps TypeScript from inferring `F` from the place where the result is used.
  [F] extends [infer Work extends WorkFunction] ? SignaturesBeyondPolicy<Work> : unknown;

/** As the type of `this`, it rules an overload out for any other function. TypeScript first tries a generic one as any WorkFunction. */
export type IfOverloadedOrGeneric<F> = WorkFunction extends F
  ? unknown
  : unknown extends MoreSignatures<F>
    ? never
    : unknown;
