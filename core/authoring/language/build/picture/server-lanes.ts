/** A server that is cut off from its ensemble gets a lane, because its clients' lanes show no fault. */
import { type CutOffServer, cutOffServersOf } from '../../../../analysis/facts/cut-off-servers.ts';
import { strandedClients } from '../../../../pictures/words/stranded-clients.ts';
import { faultIntervals } from '../../../../analysis/facts/faults.ts';
import { recordsOfKind } from '../../../../analysis/facts/steps.ts';
import { emptyLane, type Lane, type LaneFault, type Span } from '../../../../pictures/timeline/timeline.ts';
import type { RunView } from '../../../../pictures/timeline/run-view.ts';
import { during, ground, inTurn, laneUntil } from '../../../../pictures/timeline/spans.ts';

export function serverLanes(run: RunView): Lane[] {
  const shown = cutOffServersOf(run.trace).filter(({ begins }) => begins.atMs < run.endMs);
  return [...new Set(shown.map(({ server }) => server))].map((server) => {
    const cuts = shown.filter((cut) => cut.server === server);
    return laneUntil(
      {
        ...emptyLane,
        id: server,
        name: run.capitalize(run.nameOf(server)),
        qualifier: 'of ZooKeeper',
        spans: cuts.reduce((spans, cut) => withCut(spans, cut, run), serviceOf(server, run)),
        faults: cuts.map((cut) => bracketOf(cut, run)),
      },
      run.endMs,
    );
  });
}

function bracketOf({ begins, ends }: CutOffServer, { endMs }: RunView): LaneFault {
  const toMs = Math.min(ends?.atMs ?? Infinity, endMs);
  return {
    fromMs: Math.round(begins.atMs),
    toMs: Math.round(toMs),
    label: 'cut off from the other servers',
    short: 'cut off',
  };
}

/** Whether the server takes clients. */
function serviceOf(server: string, { trace }: RunView): Span[] {
  const changes = recordsOfKind(trace, 'ensemble').flatMap(({ actor, change, atMs }) => {
    if (actor !== server) return [];
    if (change === 'looking') return { atMs, ...ground('done', 'refuses clients') };
    return change === 'serving' ? { atMs, ...ground('holds', 'serves') } : [];
  });
  const frozen = { ...ground('done', 'frozen'), look: 'hatched' } as const;
  const down = { ...ground('done', 'down'), look: 'gap' } as const;
  const alive = during(inTurn(changes), faultIntervals(trace, 'pause', server), frozen);
  return during(alive, faultIntervals(trace, 'kill', server), down);
}

function withCut(spans: readonly Span[], cut: CutOffServer, run: RunView): Span[] {
  const clients = strandedClients(cut, run);
  const label = clients ? `still serves ${clients}` : 'still serves';
  const unaware = ground('waits', label, 'still serves');
  return during(spans, [bracketOf(cut, run)], ({ tone }) => tone === 'holds' && unaware);
}
