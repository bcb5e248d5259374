/** The thread that runs designs. */
import { answerCalls } from '../wire/blocking-thread.ts';
import type { DesignRequest } from './design-report.ts';

answerCalls(async (request) => {
  try {
    // Imported here, so that the caller hears of a missing dependency at once.
    const { answerRequest } = await import('./answer-request.ts');
    return JSON.stringify(await answerRequest(JSON.parse(request) as DesignRequest));
  } catch (error) {
    return JSON.stringify({ mistake: { line: 1, message: `internal error (${String(error).split('\n')[0]})` } });
  }
});
