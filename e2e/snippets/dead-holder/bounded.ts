import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { connect } from 'zootrope/client';
import { hosts, say, timeoutMs } from '../zookeeper/app.ts';

const zk = await connect(hosts, { timeoutMs });
const limitMs = 2000;
// A wrapper, whose own child hangs. The file stays locked for
// as long as either of them lives.
const alive = `${tmpdir()}/alive-${process.pid}`;
const program = 'flock';
const args = [alive, 'sh', '-c', 'echo builds; exec sleep 90'];

try {
  // region
  const lock = await zk.lock('/locks/report');
  try {
    const job = spawn(program, args, {
      detached: true, // in a process group of its own
      stdio: 'inherit',
    });
    // The whole group: a child could still write late.
    const kill = () => process.kill(-job.pid!, 'SIGKILL');
    const timer = setTimeout(kill, limitMs);
    job.once('close', () => clearTimeout(timer));
    await once(job, 'close');
    if (job.exitCode !== 0) throw new Error('the job failed');
  } finally {
    await lock.release();
  }
  // endregion
} catch (error) {
  if ((error as Error).message !== 'the job failed')
    throw error;
  execFileSync('flock', [alive, 'rm', alive]);
  await say('times out');
}
