import { lockMethods } from '../../../machines/program/design-protocol.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import { codeEffects } from '../code-effects.ts';

/** Which of our parts have stood in for the author's own, in any run of one case. */
export class StandIns {
  /** It stands for work, which may really end sooner. */
  hasSleep = false;
  /** Those of `lock` and `semaphore` that the code has called. */
  readonly lockMethods = new Set<string>();
  /** A client opened a session that no code had asked for, which it does after an expiry. */
  hasNewSession = false;

  add(records: readonly TraceRecord[]): void {
    let unaskedSessions = 0;
    for (const record of records) {
      if (record.kind === 'session' && record.change === 'opened') unaskedSessions++;
      for (const effect of codeEffects(record)) {
        if (effect.type === 'spawn' && 'sessionMs' in effect) unaskedSessions--;
        if (effect.type !== 'marked') continue;
        const { mark } = effect;
        this.hasSleep ||= mark.is === 'sleeps' && mark.forMs !== null;
        if (mark.is === 'zk' && lockMethods.includes(mark.method)) this.lockMethods.add(mark.method);
      }
    }
    this.hasNewSession ||= unaskedSessions > 0;
  }
}
