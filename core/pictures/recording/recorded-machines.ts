/** The state machines of a recording's stage. */
import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import type { RecordedMachine } from '../../analysis/facts/recording/machines.ts';
import { covers, finishOf, startOf } from '../../analysis/facts/recording/periods.ts';
import type { MachineId } from '../../machines/catalogue.ts';
import { machineOf } from '../../trace/participant-of.ts';
import type { MachineMove, StageMachine } from '../stage/stage.ts';
import { setValue, type Track } from '../stage/track.ts';
import type { BoxLookup } from './wording.ts';

/** The machines that have a chart, in the order in which a card offers them. */
const chartedMachines: readonly string[] = [
  'lock',
  'election',
  'breaker',
  'retry',
  'session',
  'registrar',
] satisfies MachineId[];

/** In place of a move's index: the actor is in no known state. */
const nowhere = -1;

export function recordedMachinesOf({ processes, lock }: RecordingFacts, boxOf: BoxLookup): StageMachine[] {
  return chartedMachines.flatMap((id): StageMachine[] => {
    const moves = new Map<string, MachineMove & { index: number }>();
    const indexOf = (move: MachineMove): number => {
      const key = `${move.from} ${move.to} ${move.event} ${move.guard}`;
      if (!moves.has(key)) moves.set(key, { ...move, index: moves.size });
      return moves.get(key)!.index;
    };
    const actors = processes.flatMap(({ name, machines }) => {
      const own = machines.filter(({ machine, periods }) => machine === id && periods.length > 0);
      return own.map((machine) => ({
        box: boxOf(name),
        name: own.length > 1 ? `${name} (${machineOf(machine.address)})` : name,
        moves: movesOf(machine, indexOf),
      }));
    });
    const listed = [...moves.values()].map(({ index: _, ...move }) => move);
    const isSemaphore = id === 'lock' && (lock?.permits ?? 1) > 1;
    return actors.length === 0 ? [] : [{ id, ...(isSemaphore && { isSemaphore }), moves: listed, actors }];
  });
}

function movesOf({ periods }: RecordedMachine, indexOf: (move: MachineMove) => number): Track<number> {
  const track: Track<number> = [];
  for (const period of periods) {
    const found = period.steps.findLast(({ seq }) => seq <= period.fromSeq)!;
    if (period.isTornFrom || !period.entry)
      setValue(track, startOf(period), indexOf({ from: null, to: found.to, event: found.event.type }));
    for (const step of period.steps) {
      const { from, to, event, guard } = step;
      if (from === to || from === null || !covers(period, step.seq) || (step === found && step !== period.entry))
        continue;
      setValue(track, step, indexOf({ from, to, event: event.type, ...(guard !== undefined && { guard }) }));
    }
    if (period.isTornTo) setValue(track, finishOf(period), nowhere);
  }
  return track;
}
