/** Every kind of part. Parts import `rooms.ts`, `routes.ts` and `plan-across.ts`, so those can't import this table. */
import type { Box } from '../../../shapes/shape.ts';
import type { Scene } from '../scene.ts';
import type { PartOf, StagePart } from '../../stage.ts';
import type { Instant } from '../../track.ts';
import { billsPart } from './bills.ts';
import { breakerPart } from './breaker.ts';
import { cachePart } from './cache.ts';
import { clockPart } from './clock.ts';
import { countdownPart } from './countdown.ts';
import { countPart, gaugePart, metersPart } from './counts.ts';
import { entriesPart } from './entries.ts';
import { pricePart, stockPart } from './goods.ts';
import { heartbeatsPart } from './heartbeats.ts';
import { instancePart } from './instance.ts';
import type { NameLookup, PartKind, PartRoom } from './kind.ts';
import { lookupsPart } from './lookups.ts';
import { outcomesPart } from './outcomes.ts';
import { pagePart } from './page.ts';
import { parcelsPart } from './parcels.ts';
import { patiencePart } from './patience.ts';
import { draftPart, reportPart } from './report.ts';
import { rivalsPart } from './rivals.ts';
import { roundsPart } from './rounds.ts';
import { schedulePart } from './schedule.ts';
import { stopwatchPart } from './stopwatch.ts';
import { retriesPart, triesPart } from './tries.ts';
import { valuePart } from './value.ts';
import { votesPart } from './votes.ts';
import { queuePart, slotsPart, threadsPart } from './work.ts';

const partKinds: { [Is in StagePart['is']]: PartKind<PartOf<Is>> } = {
  bills: billsPart,
  breaker: breakerPart,
  cache: cachePart,
  clock: clockPart,
  count: countPart,
  countdown: countdownPart,
  draft: draftPart,
  entries: entriesPart,
  gauge: gaugePart,
  heartbeats: heartbeatsPart,
  instance: instancePart,
  lookups: lookupsPart,
  meters: metersPart,
  outcomes: outcomesPart,
  page: pagePart,
  parcels: parcelsPart,
  patience: patiencePart,
  price: pricePart,
  queue: queuePart,
  report: reportPart,
  retries: retriesPart,
  rivals: rivalsPart,
  rounds: roundsPart,
  schedule: schedulePart,
  slots: slotsPart,
  stock: stockPart,
  stopwatch: stopwatchPart,
  threads: threadsPart,
  tries: triesPart,
  value: valuePart,
  votes: votesPart,
};

/** The table's type pairs each row with its own data, which TypeScript can't follow through a lookup. */
const kindOf = ({ is }: StagePart): PartKind<StagePart> => partKinds[is] as PartKind<StagePart>;

export function drawPart(scene: Scene, part: StagePart, room: Box): void {
  kindOf(part).draw(scene, part, room);
}

export function describePart(part: StagePart, now: Instant, nameOf: NameLookup): string | undefined {
  return kindOf(part).describe(part, now, nameOf);
}

export function partRoom(part: StagePart): PartRoom {
  return kindOf(part).room(part);
}

export function partWeight(part: StagePart): number {
  return partRoom(part).weight;
}
