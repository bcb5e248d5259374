/** Everything that there is to tell about a recording, in order. */
import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import type { GapPeriod } from '../../analysis/facts/recording/gaps.ts';
import { finishOf, startOf } from '../../analysis/facts/recording/periods.ts';
import type { RecordedProcess } from '../../analysis/facts/recording/process.ts';
import { formatDuration } from '../../text/duration.ts';
import type { Happening } from './happening.ts';
import { usesLock } from './standing.ts';
import { tellCalls } from './tell-calls.ts';
import { tellLock } from './tell-lock.ts';
import { gapLabels, partyIds } from './wording.ts';

export function tellRecording(facts: RecordingFacts): Happening[] {
  const faults = facts.processes.flatMap(tellLife);
  return [
    ...faults,
    ...facts.processes.flatMap(tellSessions),
    ...tellLock(facts, faults),
    ...facts.processes.flatMap((process) => tellCalls(facts, process)),
    ...facts.gaps.flatMap((gap) => tellGap(facts, gap)),
  ]
    .filter(({ seq }) => seq > facts.start.seq)
    .sort((a, b) => a.seq - b.seq);
}

function tellLife({ name: who, freezes, absences }: RecordedProcess): Happening[] {
  const told: Happening[] = [];
  for (const freeze of freezes) {
    const cause: Happening = { ...startOf(freeze), who, text: `${who} freezes.`, label: 'freezes', weight: 'fault' };
    const label = `wakes up after ${formatDuration(freeze.toMs - freeze.fromMs)}`;
    told.push(cause);
    if (freeze.toSeq < Infinity && !absences.some(({ fromMs }) => fromMs === freeze.toMs))
      told.push({ ...finishOf(freeze), who, text: `${who} ${label}.`, label, weight: 'change', cause });
  }
  for (const absence of absences) {
    const [label, weight] =
      absence.how === 'killed' ? (['is killed', 'fault'] as const) : (['exits', 'change'] as const);
    told.push({ ...startOf(absence), who, text: `${who} ${label}.`, label, weight });
    if (absence.toSeq < Infinity)
      told.push({ ...finishOf(absence), who, text: `${who} starts again.`, label: 'starts again', weight: 'change' });
  }
  return told;
}

/** A lock may have a new session for each turn, so opening and closing one is news only in a process without a lock. */
function tellSessions(process: RecordedProcess): Happening[] {
  const who = process.name;
  const periods = process.machines.flatMap((own) => (own.machine === 'session' ? own.periods : []));
  return periods.flatMap((period): Happening[] => {
    const { state, entry, isTornFrom } = period;
    if (!entry || isTornFrom) return [];
    const news: Record<string, string | false> = {
      connected: entry.from?.startsWith('suspended')
        ? 'connects to ZooKeeper again, and still has its session'
        : !usesLock(process) && 'connects to ZooKeeper',
      suspended: 'loses its connection to ZooKeeper',
      expired: entry.event.type === 'received' ? 'learns that its session has expired' : 'gives its session up as lost',
      authFailed: 'can’t log in to ZooKeeper',
      closed: !usesLock(process) && 'closes its session',
    };
    const label = news[state];
    return label ? [{ ...startOf(period), who, text: `${who} ${label}.`, label, weight: 'change' }] : [];
  });
}

function tellGap({ start }: RecordingFacts, gap: GapPeriod): Happening[] {
  const { of, why, who, toSeq } = gap;
  const length =
    toSeq === Infinity ? 'from here on' : `for the next ${formatDuration(gap.toMs - Math.max(start.atMs, gap.fromMs))}`;
  const whose = who === undefined ? 'the' : `${who}’s`;
  const part = of === 'calls' ? `${whose} calls` : of === 'lock' ? `${whose} turns at the lock` : `${whose} records`;
  const reasons: Record<GapPeriod['why'], string> = {
    trimmed: `To keep the recording small, ${part} are left out ${length}.`,
    dropped: `${who ?? 'A process'} couldn’t write its records, so nothing is known about it ${length}.`,
    silent: `There is no news of ${who ?? 'a process'} ${length}. It may be frozen, or unable to write its records.`,
    unobserved: `The server wasn’t observed ${length}, so its side is unknown.`,
  };
  const from = gap.fromSeq > start.seq ? startOf(gap) : { ...start, seq: start.seq + 1 };
  if (toSeq <= from.seq) return [];
  const party = who ?? (of === 'calls' ? partyIds.service : partyIds.zookeeper);
  const label = `Gap: ${why === 'unobserved' ? 'the server is not observed' : `${gapLabels[why]} (${part})`} ${length}`;
  return [{ ...from, who: party, text: `The recording has a gap here. ${reasons[why]}`, label, weight: 'gap' }];
}
