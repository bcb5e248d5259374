/** A run that reached a limit while something that its text names was still to come. Nothing is known of what follows. */
export interface CutShort {
  /** Where the run ends. For calls, where the last one is made. */
  atMs: number;
  /** What was used up: the longest run, the most calls, or the most records of a trace. A real run may also be interrupted, or lose its observer. */
  limit: 'time' | 'calls' | 'records' | 'interrupt' | 'observer';
  /** Those who haven't finished. `leads`: its term isn't over. `calls`: too few of its calls were made, or answered. */
  busy: readonly { who: string; does: 'waits' | 'works' | 'leads' | 'calls' }[];
  /** The lines of the faults that haven't begun, haven't ended, or ended too late for their effects to show. */
  faults: readonly number[];
}
