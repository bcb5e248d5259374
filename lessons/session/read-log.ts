import { diagnoseLoss, diagnosePhrase } from '../../core/incident/client-log/diagnose.ts';
import { readClientLogs } from '../../core/incident/client-log/read-client-logs.ts';
import type { LogReading } from '../kit/model.ts';

/**
 * Reads lines that a ZooKeeper client or server wrote, and finds the run that shows the same.
 *
 * @returns nothing when no line mentions a lost connection.
 */
export function readLog(log: string): LogReading | undefined {
  const lines = log.split('\n');
  const found = readClientLogs([{ name: 'client', lines: () => lines }]).flatMap((log) => diagnoseLoss(log) ?? []);
  const worst = found.find(({ expired }) => expired) ?? found[0] ?? diagnosePhrase(log);
  if (!worst) return undefined;
  const { text, whose, silentMs, timeoutMs, expired } = worst;
  if (whose === 'client')
    return { says: text, variant: 'frozen', knobs: { silenceMs: Math.min(silentMs ?? 20_000, 60_000) } };
  const knobs = {
    ...(timeoutMs !== undefined && { sessionTimeoutMs: Math.min(Math.max(timeoutMs, 4000), 40_000) }),
    ...(!expired && silentMs === undefined && { silenceMs: 3000 }),
  };
  return { says: text, variant: 'as-written', knobs };
}
