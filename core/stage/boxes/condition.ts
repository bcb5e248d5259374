import { faultOf, faultRecordsOf, killed } from '../../facts/faults.ts';
import type { Step } from '../../facts/steps.ts';
import type { StageBox } from '../../frame/stage/stage.ts';
import type { Track } from '../../frame/stage/track.ts';
import type { Trace } from '../../trace/record.ts';
import { trackOf } from './tracks.ts';

/** @returns when all of these processes are dead, or all are at least frozen. */
export function conditionOf(trace: Trace, processes: readonly string[]): StageBox['condition'] {
  /** Faults may overlap, so they are counted. */
  const faults = new Map(processes.map((process) => [process, { kill: 0, pause: 0 }]));
  const track = trackOf(faultRecordsOf(trace), (record) => {
    const { type, process = '' } = faultOf(record);
    const own = faults.get(process);
    if (!own || (type !== 'kill' && type !== 'pause')) return undefined;
    own[type] = Math.max(0, own[type] + (record.change === 'begins' ? 1 : -1));
    const all = [...faults.values()];
    if (all.every(({ kill }) => kill > 0)) return 'dead';
    return all.every(({ kill, pause }) => kill + pause > 0) ? 'frozen' : null;
  });
  return track[0]?.[2] === null ? track.slice(1) : track;
}

/** @returns whether a machine's state is gone: from a kill of its process until its first step after a restart. */
export function deathsOf(trace: Trace, steps: readonly Step[], process: string): Track<boolean> {
  const kills = faultRecordsOf(trace).filter((record) => killed(record) === process);
  const changes = [...kills, ...steps.filter(({ from }) => from === null)].sort((a, b) => a.seq - b.seq);
  return trackOf(changes, ({ kind }) => kind === 'fault');
}
