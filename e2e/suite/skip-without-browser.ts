import type { Reporter } from 'playwright/types/testReporter';
import { announce } from '../servers/finding.ts';
import { tryLaunch } from '../servers/try-launch.ts';
import { reasonToSkip } from './needs.ts';

type Run = Parameters<NonNullable<Reporter['preprocess']>>[0];

/** A Playwright reporter that skips a project's journeys if its browser is missing (see `metadata.missing`) or does not start. */
export default class SkipWithoutBrowser implements Reporter {
  async preprocess({ suite, testRun }: Run): Promise<void> {
    for (const journeys of suite.suites.filter((project) => project.allTests().length > 0)) {
      const { metadata, use } = journeys.project()!;
      const missing = metadata['missing'] as string | undefined;
      const options = { ...use.launchOptions, channel: use.channel };
      const reason = reasonToSkip(missing === undefined ? await tryLaunch(use.browserName!, options) : { missing });
      if (reason === undefined) continue;
      announce(`the journeys in ${journeys.title} are skipped: ${reason}`);
      testRun.skip(journeys, reason);
    }
  }

  printsToStdio(): boolean {
    return false;
  }
}
