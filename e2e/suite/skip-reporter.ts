import type { Reporter, TestModule } from 'vitest/node';
import { groupBy } from '../../core/collections/group-by.ts';

/** Ends a Vitest run with each thing that this machine lacks, how to get it, and the tests that were skipped for it. */
export default class SkipReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const skipped = modules.flatMap(({ children }) => [...children.allTests('skipped')]);
    for (const [reason, tests] of groupBy(skipped, (test) => test.meta().skipReason)) {
      if (reason === undefined) continue;
      const lines = [...groupBy(tests, ({ module }) => module.relativeModuleId)].map(
        ([file, inFile]) =>
          `  ${file} ${inFile.length === 1 ? `> ${inFile[0]!.fullName}` : `(${inFile.length} tests)`}`,
      );
      console.log([`Skipped: ${reason}`, ...lines, ''].join('\n'));
    }
  }
}
