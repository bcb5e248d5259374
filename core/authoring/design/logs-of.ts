import { preludeMs } from '../../machines/program/design-protocol.ts';
import { codeEffects } from './code-effects.ts';
import type { DesignRun } from './design.ts';

export interface DesignLog {
  line: number;
  atMs: number;
  who: string | undefined;
  case: string | undefined;
  text: string;
}

/** @param title of the run's case. @returns what the code has passed to `console.log`. */
export function logsOf({ plan, records }: DesignRun, title?: string): DesignLog[] {
  return records.flatMap((record) => {
    const who = plan.columns.find(({ id }) => record.actor === `${id}/code`)?.name;
    const atMs = Math.max(0, record.atMs - preludeMs);
    return codeEffects(record)
      .filter((effect) => effect.type === 'logged')
      .map(({ line, text }) => ({ line, atMs, who, case: title, text }));
  });
}
