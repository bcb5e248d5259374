/** Reads from a run what its leaders tell their receivers. */
import { shownToken } from '../../facts/fencing-numbers.ts';
import { checksTokens, writesOf } from '../../facts/writes.ts';
import type { Stage, Tier } from '../../frame/stage/stage.ts';
import { writtenValue } from '../../stage/boxes/stores.ts';
import type { BuiltDrawing } from '../../stage/drawing-builder.ts';
import type { Run } from '../../stage/run.ts';
import { boardWriteOf } from './build-parts.ts';
import type { LeaderOrder, LeaderOrders } from './data.ts';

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
  return {
    stage: { ...stage, flights: (stage.flights ?? []).filter(({ wire }) => stage.wires[wire]!.between[1] === elector) },
    data: { is: 'orders', elector, leaders: idsIn('code'), receivers: idsIn('below'), orders },
  };
}
