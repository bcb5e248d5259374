/** Reads from a run what a lone holder asks of a cluster, and how long it waits for that. */
import { beliefsOf } from '../../../analysis/facts/beliefs.ts';
import { type Interval, stepsOf } from '../../../analysis/facts/steps.ts';
import type { CardBox, Stage, StageBox, StageRound } from '../../stage/stage.ts';
import { inputOf } from '../../stage/read/actors.ts';
import type { BuiltDrawing } from '../../stage/read/drawing-builder.ts';
import type { Run } from '../../stage/read/run.ts';
import type { Trace } from '../../../trace/record.ts';
import { boardWritesOf, countdownIn } from './build-parts.ts';
import type { LeaseRounds, LeaseTerm } from './data.ts';

/** @returns undefined, unless one holder asks a cluster that has a single box, and writes to a store. */
export function buildLeaseRounds(stage: Stage, run: Run): BuiltDrawing<LeaseRounds> | undefined {
  const cluster = stage.boxes.find((box) => box.kind === 'panel' && box.parts[0]?.is === 'rounds');
  const votes = cluster?.kind === 'panel' ? cluster.parts[0] : undefined;
  const holder = stage.boxes.find(({ kind }) => kind === 'card')?.id;
  const store = stage.boxes.find((box) => box.tier === 'resource' && box !== cluster)?.id;
  if (!cluster || votes?.is !== 'rounds' || !holder || !store || stage.boxes.length > 3) return undefined;
  const dial = countdownIn(stage, holder);
  const termMs = inputOf(run.actors, 'lockHolder')?.stopsOn === 'nothing' ? undefined : dial.termMs;
  const counted = beliefsOf(run.trace, 'lock').map(({ who, fromMs, toMs }): LeaseTerm => {
    const dueMs = dial.endsMs.filter(([atMs]) => atMs >= fromMs && atMs < toMs);
    return { who, fromMs, toMs, countedFromMs: fromMs, dueMs };
  });

  /** The board draws the votes itself. */
  function asDrawn(box: StageBox): StageBox {
    if (box.kind === 'panel' && box === cluster) return { ...box, parts: [] };
    return box.kind === 'card' && termMs === undefined ? withPlainLock(box) : box;
  }

  return {
    stage: { ...stage, boxes: stage.boxes.map(asDrawn), flights: [] },
    data: {
      is: 'rounds',
      server: cluster.id,
      holder,
      store,
      termMs,
      replicas: votes.replicas,
      rounds: votes.rounds,
      granted: grantedIn(votes.rounds, holder, dial.termMs!),
      counted,
      waits: waitsOf(run.trace, holder),
      writes: boardWritesOf(run, store),
    },
  };
}

/** A holder that keeps no countdown has no dial, and what it takes is called a lock. */
function withPlainLock(card: CardBox): CardBox {
  const status = card.status.map(([atMs, seq, own]): CardBox['status'][number] => [
    atMs,
    seq,
    { ...own, text: own.text.replace('lease', 'lock') },
  ]);
  return { ...card, parts: [], status };
}

/** A decision takes effect at the time at which the leader received its request. */
function grantedIn(rounds: readonly StageRound[], who: string, termMs: number): LeaseTerm[] {
  const terms: LeaseTerm[] = [];
  for (const { request, proposed, decided } of rounds) {
    if (!decided) continue;
    const due = [decided.atMs, decided.seq, proposed.atMs + termMs] as const;
    const last = terms.at(-1);
    if (request === 'acquire')
      terms.push({ who, fromMs: decided.atMs, toMs: Infinity, countedFromMs: proposed.atMs, dueMs: [[...due]] });
    else if (last && request === 'renew') last.dueMs = [...last.dueMs, [...due]];
    else if (last) last.toMs = Math.min(last.toMs, decided.atMs);
  }
  return terms;
}

function waitsOf(trace: Trace, holder: string): Interval[] {
  const steps = stepsOf(trace, `${holder}/caller`);
  return steps.flatMap(({ atMs, to }, index) =>
    to === 'waiting' || to === 'leaving' ? { fromMs: atMs, toMs: steps[index + 1]?.atMs ?? Infinity } : [],
  );
}
