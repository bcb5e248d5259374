/** Reads from a run what its leaders tell their receivers. */
import { affectedBy, faultRecordsOf } from '../../../analysis/facts/faults.ts';
import { shownToken } from '../../../analysis/facts/fencing-numbers.ts';
import { queueOf } from '../../../analysis/facts/holdings.ts';
import { checksTokens, writesOf } from '../../../analysis/facts/writes.ts';
import type { Stage, Tier } from '../../frame/stage/stage.ts';
import { writtenValue } from '../../stage/boxes/stores.ts';
import type { BuiltDrawing } from '../../stage/drawing-builder.ts';
import type { Run } from '../../stage/run.ts';
import { boardWriteOf } from './build-parts.ts';
import type { EnsembleSides, LeaderOrder, LeaderOrders } from './data.ts';

/** @returns the stage with only the flights to and from ZooKeeper. The board draws the rest. */
export function buildOrders(stage: Stage, run: Run): BuiltDrawing<LeaderOrders> | undefined {
  const { trace } = run;
  const idsIn = (tier: Tier) => stage.boxes.filter((box) => box.tier === tier).map(({ id }) => id);
  const [elector] = idsIn('above');
  if (elector === undefined) return undefined;
  const orders = writesOf(trace, () => true).map((write): LeaderOrder => {
    const { step, who, token, isAnnouncement } = write;
    return {
      ...boardWriteOf(run, write),
      receiver: step.actor,
      value: isAnnouncement ? undefined : (writtenValue(run, step, who) ?? `${run.nameOf(who)}’s`),
      token: checksTokens(trace, step.actor) ? shownToken(trace, token) : undefined,
    };
  });
  const sides = sidesOf(run);
  // The two sides replace the row of servers.
  const boxes = stage.boxes.map((box) => (sides && box.kind === 'zookeeper' ? { ...box, servers: [] } : box));
  return {
    stage: {
      ...stage,
      boxes,
      flights: (stage.flights ?? []).filter(({ wire }) => stage.wires[wire]!.between[1] === elector),
    },
    data: { is: 'orders', elector, leaders: idsIn('code'), receivers: idsIn('below'), orders, sides },
  };
}

function sidesOf(run: Run): EnsembleSides | undefined {
  const cuts = faultRecordsOf(run.trace).filter((record) =>
    ['server-1', 'server-3'].every((server) => affectedBy(record).includes(server)),
  );
  if (cuts.length === 0) return undefined;
  return {
    isCut: cuts.map(({ atMs, seq, change }) => [atMs, seq, change === 'begins']),
    minority: leadersOn('server-1', run),
    majority: leadersOn('server-3', run),
  };
}

function leadersOn(server: string, run: Run): EnsembleSides['majority'] {
  const { contenders } = queueOf(run.trace);
  const paths = new Set<string>();
  const changes = run.trace.records.filter((record) => record.kind === 'znode').filter(({ actor }) => actor === server);
  return changes.map(({ atMs, seq, change, path }) => {
    if (change === 'deleted') paths.delete(path);
    else paths.add(path);
    const first = contenders.find((contender) => paths.has(contender.path));
    return [atMs, seq, first && run.nameOf(first.participant)];
  });
}
