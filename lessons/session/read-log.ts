import { diagnoseLogs } from '../../core/incidents/client-log/diagnose.ts';
import type { LogReading } from '../kit/model.ts';

/**
 * Reads lines that a ZooKeeper client or server wrote, and finds the run that shows the same.
 *
 * @returns nothing when no line that we recognise reports a problem.
 */
export function readLog(log: string): LogReading | undefined {
  const lines = log.split(/\r\n?|\n/);
  const [worst] = diagnoseLogs([{ name: 'client', lines: () => lines }]);
  if (!worst?.judgement) return undefined;
  const { text, whose, silentMs, timeoutMs, expired } = worst.judgement;
  if (whose === 'client' && !worst.main?.isOwnTimeout)
    return { says: text, variant: 'frozen', knobs: { silenceMs: Math.min(silentMs ?? 20_000, 60_000) } };
  const knobs = {
    ...(timeoutMs !== undefined && { sessionTimeoutMs: Math.min(Math.max(timeoutMs, 4000), 40_000) }),
    ...(!expired && silentMs === undefined && { silenceMs: 3000 }),
  };
  return { says: text, variant: 'as-written', knobs };
}
