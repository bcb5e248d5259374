/** Reads from a run what its leaders tell their receivers. */
import { shownToken } from '../../facts/fencing-numbers.ts';
import { checksTokens, writesOf } from '../../facts/writes.ts';
import type { LeaderOrder } from '../../frame/stage/lock-board.ts';
import type { Stage, Tier } from '../../frame/stage/stage.ts';
import { writtenValue } from '../boxes/stores.ts';
import type { Run } from '../run.ts';
import { boardWriteOf } from './board-parts.ts';

/** @returns the stage with only the flights to and from ZooKeeper. The board draws the rest. */
export function withLeaderOrders(stage: Stage, run: Run): Stage {
  const { trace } = run;
  const idsIn = (tier: Tier) => stage.boxes.filter((box) => box.tier === tier).map(({ id }) => id);
  const [elector] = idsIn('above');
  if (elector === undefined) return stage;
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
    ...stage,
    flights: (stage.flights ?? []).filter(({ wire }) => stage.wires[wire]!.between[1] === elector),
    lockBoard: { is: 'orders', elector, leaders: idsIn('code'), receivers: idsIn('below'), orders },
  };
}
