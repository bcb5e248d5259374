/** The types of Playwright's runner, under whichever of its two names a project can resolve. */
/* oxlint-disable typescript/ban-ts-comment -- which import fails depends on the project. */
/** @ts-ignore A project may have only `playwright`. */
import type * as Scoped from '@playwright/test';
/** @ts-ignore Under pnpm without hoisting, a package can resolve only its peer. */
import type * as Plain from 'playwright/test';

/** A module that is missing has the type `any`. */
type Either<First, Second> = [unknown] extends [First] ? Second : First;

export interface Runner {
  test: Either<typeof Scoped.test, typeof Plain.test>;
  expect: Either<typeof Scoped.expect, typeof Plain.expect>;
}

declare const test: Runner['test'];

export type ExtendedTest<Added extends object> = ReturnType<typeof test.extend<Added>>;
