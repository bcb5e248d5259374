import { type CutOffServer, cutOffServersOf } from '../../../../analysis/facts/cut-off-servers.ts';
import { strandedClients } from '../../../words/stranded-clients.ts';
import type { StageServer, Status } from '../../stage.ts';
import { hasHappened, type Instant, setValue, type Track, valueAt } from '../../track.ts';
import { faultIntervals } from '../../../../analysis/facts/faults.ts';
import { isIn } from '../../../timeline/spans.ts';
import type { Run } from '../run.ts';

/** While a server is cut off, its status says so, and whom it still serves. One that shows its copy has a link for that. */
export function markCutOff(server: StageServer, run: Run): void {
  const cuts = cutOffServersOf(run.trace).filter((cut) => cut.server === server.id);
  if (cuts.length === 0 || server.copy) return;
  const outages = (['kill', 'pause'] as const).flatMap((type) => faultIntervals(run.trace, type, server.id));
  const changes: Instant[] = [
    ...server.status.map(([atMs, seq]) => ({ atMs, seq })),
    ...cuts.flatMap(({ begins, ends }) => (ends ? [begins, ends] : begins)),
  ];
  const status: Track<Status> = [];
  for (const now of changes.sort((a, b) => a.seq - b.seq)) {
    const cut = cuts.find(({ begins, ends }) => hasHappened(begins, now) && !hasHappened(ends, now));
    setValue(status, now, cut && !isIn(outages, now.atMs) ? statusOf(cut, now, run) : valueAt(server.status, now)!);
  }
  server.status = status;
}

function statusOf(cut: CutOffServer, now: Instant, run: Run): Status {
  const served = hasHappened(cut.stops, now) ? undefined : strandedClients(cut, run);
  const text = served ? `cut off, with ${served}` : 'cut off from the others';
  return { text, short: 'cut off', tone: 'doubtful' };
}
