import type { Diagnostic } from '../parse/diagnostic.ts';
import type { Script } from '../parse/script.ts';
import { checkCalls } from './check-calls.ts';
import { checkOverload } from './check-overload.ts';
import { checkScript } from './check-script.ts';
import type { Setup, SetupBuilder } from './setup.ts';

/** The second stage of the pipeline, for any kind of run. The setup can be run only if there are no diagnostics. */
export function validate(script: Script, build: SetupBuilder): { setup?: Setup; diagnostics: Diagnostic[] } {
  return checkScript(script, build, { checkOverload, checkCalls });
}
