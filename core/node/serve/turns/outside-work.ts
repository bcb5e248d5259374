/** Judges what happens on a shared ensemble while no test's verdict covers it, and fails the run if a check is broken. */
import { formatCheck, readClaim, type LockClaim } from '../trial/claim.ts';
import { openRunFolder, type RunFolder } from './run-folder.ts';

export interface OutsideWork {
  /** @returns whether the run is new. @throws {RangeError} if one of its checks is invalid. */
  addRun(name: string): boolean;
  /** The checks of the runs that use the ensemble. The service listens only during tests, so they are all about znodes. */
  checks(): string[];
  /** @param isAfterTest whether these are the checks of a test that has passed, rather than those of `checks()`. */
  judge(claims: readonly LockClaim[], isAfterTest: boolean): void;
}

const afterTest = {
  when: 'after a test had ended',
  advice: 'Make the test wait for the app to finish, so that its report shows the write.',
};

const outsideTests = {
  when: 'outside the tests of zootrope/playwright',
  advice: "Import test from 'zootrope/playwright' in every file, and hold the lock in hooks that write.",
};

export function outsideWork(): OutsideWork {
  const runs = new Map<string, RunFolder>();
  return {
    addRun(name) {
      const run = runs.has(name) ? undefined : openRunFolder(name);
      if (!run) return false;
      const checks = run.checks.map((text) => readClaim(text, true)).filter(({ method }) => !method);
      runs.set(name, { ...run, checks: checks.map(formatCheck) });
      return true;
    },
    checks() {
      for (const [name, run] of runs) if (run.hasEnded()) runs.delete(name);
      return [...new Set([...runs.values()].flatMap(({ checks }) => checks))];
    },
    judge(claims, isAfterTest) {
      const { when, advice } = isAfterTest ? afterTest : outsideTests;
      for (const claim of claims.filter(({ violations }) => violations.length > 0)) {
        const check = formatCheck(claim);
        const why = `"${check}" was broken ${when}: ${claim.finding().whyBroken}. ${advice}`;
        for (const run of runs.values()) if (isAfterTest || run.checks.includes(check)) run.fail(why);
      }
    },
  };
}
