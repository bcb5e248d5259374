import { JsonReporter, type JsonTestResults, type TestModule } from 'vitest/node';

/** Vitest's JSON report times a file from its first test. This one adds its imports and hooks, where some do all their work. */
export default class WholeFileReporter extends JsonReporter {
  #modules: readonly TestModule[] = [];

  override onTestRunEnd(modules: readonly TestModule[]): Promise<void> {
    this.#modules = modules;
    return super.onTestRunEnd(modules);
  }

  override writeReport(text: string): Promise<void> {
    const report = JSON.parse(text) as JsonTestResults;
    for (const result of report.testResults) {
      const { collectDuration, duration } = this.#modules
        .find(({ moduleId }) => moduleId === result.name)!
        .diagnostic();
      result.startTime = result.endTime - collectDuration - duration;
    }
    return super.writeReport(JSON.stringify(report));
  }
}
