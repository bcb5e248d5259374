import { connect } from 'zootrope/client';
import {
  callModel,
  giveUp,
  hosts,
  nextQuestion,
  timeoutMs,
} from '../zookeeper/app.ts';

const zk = await connect(hosts, { timeoutMs });

// region
async function askModel(question: string) {
  // As many as the model has slots, for all processes.
  // The sixth caller waits here, but not for ever.
  const permit = await zk.semaphore('/model/permits', 5, {
    signal: AbortSignal.timeout(20_000),
  });
  try {
    return await callModel(question);
  } finally {
    await permit.release();
  }
}
// endregion

await Promise.all(
  Array.from({ length: 4 }, () =>
    askModel(nextQuestion()).catch(async (error: unknown) => {
      if ((error as Error).name === 'TimeoutError')
        await giveUp();
    }),
  ),
);
