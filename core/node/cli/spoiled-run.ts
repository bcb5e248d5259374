import { whyKeptOut } from '../../analysis/check/kept-out.ts';
import { recordsOfKind } from '../../analysis/facts/steps.ts';
import type { Trace } from '../../trace/record.ts';
import { Unreachable } from '../wire/reach.ts';

/**
 * Gives `run --on`, and `check` on its trace, the same exit status for a run that found no failure.
 *
 * @throws {Unreachable} if the server spoiled the run.
 */
export function refuseSpoiledRun(trace: Trace): void {
  for (const end of recordsOfKind(trace, 'end')) {
    if (end.unobserved?.why === 'disconnected')
      throw new Unreachable('the observing session lost its connection to the ensemble, so the run was stopped');
    const keptOut = whyKeptOut({ records: [end] });
    if (keptOut !== undefined) throw new Unreachable(`not tested. ${keptOut} Raise that limit, or use fewer clients`);
  }
}
