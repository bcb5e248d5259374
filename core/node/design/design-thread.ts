/** The thread that runs designs. */
import { answerCalls } from '../wire/blocking-thread.ts';
import { mistakeReport } from './design-report.ts';

answerCalls(async (code) => {
  try {
    // Imported here, so that the caller hears of a missing dependency at once.
    const { reportDesign } = await import('./report-design.ts');
    return JSON.stringify(await reportDesign(code));
  } catch (error) {
    return JSON.stringify(mistakeReport({ message: `internal error (${String(error).split('\n')[0]})` }));
  }
});
