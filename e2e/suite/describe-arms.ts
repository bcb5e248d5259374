import { describe } from 'vitest';
import type { SkipOptions } from './needs.ts';

/**
 * Runs the same tests in each arm, such as a simulated server and a real one. Unlike `describe.each`, it can skip a single arm.
 *
 * @param options what an arm `needs`, by its name.
 */
export function describeArms<Name extends string, Arm>(
  arms: Record<Name, Arm>,
  options: Partial<Record<NoInfer<Name>, SkipOptions>>,
  defineTests: (name: Name, arm: Arm) => void,
): void {
  for (const name of Object.keys(arms) as Name[])
    describe(name, options[name] ?? {}, () => defineTests(name, arms[name]));
}
