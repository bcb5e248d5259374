/** The timeline of a recording: the server's truth, what each process believes, and then each one's calls and breakers. */
import { type GateWords, stranger } from '../../analysis/check/gate-story.ts';
import { longestOf, worstOf } from '../../analysis/facts/gate/account.ts';
import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import { gapsFor } from '../../analysis/facts/recording/gaps.ts';
import { covers } from '../../analysis/facts/recording/periods.ts';
import type { RecordedProcess } from '../../analysis/facts/recording/process.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatList } from '../../text/sentence.ts';
import { valueAt } from '../stage/track.ts';
import { gateBands } from '../timeline/gate-bands.ts';
import { during, inTurn, laneUntil, type Look, blank } from '../timeline/spans.ts';
import { emptyLane, type Lane, type Mark, type Span, type Timeline } from '../timeline/timeline.ts';
import { breakerLanes, callsLane, gapSpan, timesOf } from './call-lanes.ts';
import { isDecisive } from './happening.ts';
import { failedCallsOf, keptPartsOf } from './kept-parts.ts';
import { type Narrative, openingOf } from './narrative.ts';
import { runsMachine, type Standing, usesLock } from './standing.ts';
import { activeOf, computed, stretchesOf } from './tracks.ts';
import { abbreviate, beliefStatus, partyIds, sessionStatuses } from './wording.ts';

export function recordingTimeline(narrative: Narrative): Timeline {
  const { facts, passages, words } = narrative;
  const { fromMs: startMs, toMs: endMs, notes } = shownPeriodOf(narrative);
  const usesZooKeeper = (process: RecordedProcess): boolean => usesLock(process) || runsMachine(process, 'session');
  const lanes = [
    ...(facts.lock && facts.isObserved ? [truthLane(facts, words)] : []),
    ...facts.processes.filter(usesZooKeeper).map((process) => beliefLane(narrative, process)),
    ...facts.processes.flatMap((process) => {
      const [first, ...rest] = [callsLane(process, words) ?? [], breakerLanes(process)].flat();
      if (usesZooKeeper(process)) return first ? [first, ...rest] : [];
      return [withLife(first ?? { ...emptyLane, id: process.name, name: process.name }, process), ...rest];
    }),
  ];
  if (facts.processes.length === 0) notes.push({ atMs: startMs, text: openingOf(narrative) });
  return {
    startMs,
    endMs,
    keepsNames: true,
    isRecorded: true,
    ...(notes.length > 0 && { notes }),
    lanes: lanes.map((lane) => laneWithin(lane, startMs, endMs)),
    bands: gateBands(facts.account).filter(({ fromMs, toMs }) => toMs > startMs && fromMs < endMs),
    arrows: [],
    told: passages
      .filter(({ atMs }) => atMs >= startMs && atMs <= endMs)
      .map(({ atMs, text, happenings }) => ({ atMs, text, ...(happenings.some(isDecisive) && { decisive: true }) })),
  };
}

/** Shows one part: the present in a live recording, and otherwise the one with the lock's worst failure, the last failed call, or the last trouble. */
function shownPeriodOf({ facts, passages, isLive }: Narrative) {
  const parts = keptPartsOf(facts);
  const worst = worstOf(facts.account.falseBeliefs) ?? longestOf(facts.account.excesses) ?? failedCallsOf(facts).at(-1);
  const decisive = passages.filter(({ happenings }) => happenings.some(isDecisive));
  const troubled = parts.findLast((part) =>
    worst ? covers(part, worst.fromSeq) : decisive.some(({ seq }) => covers(part, seq)),
  );
  const shown = (isLive ? undefined : troubled) ?? parts.at(-1)!;
  const notes = [
    ...(shown.isTornFrom
      ? [
          {
            atMs: shown.fromMs,
            text:
              shown === parts[0]
                ? 'Only part of what came before was kept.'
                : 'The recording has earlier events, before a long gap.',
          },
        ]
      : []),
    ...(shown.isTornTo
      ? [{ atMs: shown.toMs, text: `After a long gap, the recording goes on until ${formatDuration(facts.end.atMs)}.` }]
      : []),
  ];
  return { fromMs: shown.fromMs, toMs: Math.max(shown.toMs, shown.fromMs + 1), notes };
}

/** A span that meets a gap gets a torn edge, and no length, since it may have lasted longer. */
function laneWithin(whole: Lane, startMs: number, endMs: number): Lane {
  const { faults: all = [], ...lane } = laneUntil(whole, endMs);
  const gaps = whole.spans.filter(({ look }) => look === 'silent');
  const withTears = (span: Span): Span => {
    const from = span.fromMs < startMs || gaps.some(({ toMs }) => toMs === span.fromMs);
    const to = gaps.some(({ fromMs }) => fromMs === span.toMs);
    return {
      ...span,
      fromMs: Math.max(span.fromMs, startMs),
      ...((from || to) && span.look !== 'silent' && { isTorn: { from, to } }),
    };
  };
  const isShown = ({ atMs }: { atMs: number }): boolean => atMs >= startMs && atMs <= endMs;
  const faults = all.filter(({ fromMs, toMs }) => toMs > startMs && fromMs < endMs);
  return {
    ...lane,
    spans: lane.spans
      .filter(({ toMs }) => toMs > startMs)
      .map(withTears)
      .sort((a, b) => a.fromMs - b.fromMs),
    marks: lane.marks.filter(isShown),
    notes: (lane.notes ?? []).filter(isShown),
    ...(faults.length > 0 && { faults }),
  };
}

/** Who holds the lock according to the server. A killed process keeps it until its session expires. */
function truthLane(facts: RecordingFacts, { it }: GateWords): Lane {
  const { holdings, serverGaps, start, end, lock, processes, expiries } = facts;
  const [holders, gaps] = [activeOf(holdings), activeOf(serverGaps)];
  const everybody = processes.map(({ name }) => name);
  const looks = computed(start, [holders, gaps], (now) => {
    const turns = valueAt(holders, now) ?? [];
    const names = formatList(turns.map(({ who }) => who ?? stranger));
    return {
      names,
      count: turns.length,
      paths: turns.map(({ path }) => path).join(),
      isHidden: Boolean(valueAt(gaps, now)?.length),
    };
  });
  const spans = stretchesOf(looks, end).flatMap(({ value: { names, count, isHidden }, ...period }): Span[] => {
    if (isHidden) return [];
    if (names === '') return [{ ...timesOf(period), look: 'gap', tone: 'done', label: 'free', says: 'nobody’s' }];
    const label = lock!.kind === 'election' ? `led by ${names}` : `held by ${names}`;
    const words = {
      label,
      short: names,
      shortest: count === 1 ? abbreviate(names, everybody) : `${count} hold`,
      says: `${names}’s`,
      means: `ZooKeeper has given ${it} to somebody`,
    };
    const deaths = processes
      .find(({ name }) => name === names)
      ?.absences.filter(({ fromSeq }) => covers(period, fromSeq));
    const ghosts = (deaths ?? []).map(({ fromMs }) => ({ fromMs, toMs: Infinity }));
    const left = { look: 'ghost', label: `still ${label}`, short: 'still held', means: 'its holder is gone' } as const;
    return during([{ ...timesOf(period), look: 'ground', tone: 'holds', ...words }], ghosts, left);
  });
  return {
    ...emptyLane,
    id: partyIds.zookeeper,
    name: lock!.path,
    spans: [...spans, ...serverGaps.map(gapSpan)],
    marks: expiries.map(({ atMs }) => ({ atMs, look: 'stop', tone: 'done', says: 'a session expires' })),
    notes: expiries.map(({ atMs, who }) => ({
      atMs,
      text: `${who ?? stranger}’s session expires`,
      short: 'session expires',
      shortest: 'expires',
    })),
  };
}

function beliefLane({ standings, words }: Narrative, process: RecordedProcess): Lane {
  const hasLock = usesLock(process);
  // A state that the process is found in has begun before the history does.
  const changes = standings.get(process)!.map(([atMs, , standing], index) => ({
    atMs: index === 0 ? -1 : atMs,
    ...(hasLock ? beliefLook(standing, words) : sessionLook(standing)),
  }));
  const losses = process.beliefs.filter(
    ({ state, entry }) => entry && (state === 'lost' || state === 'failed' || state === 'leaving'),
  );
  const lane: Lane = {
    ...emptyLane,
    id: process.name,
    name: process.name,
    spans: [...inTurn(changes), ...gapsFor(process.gaps, hasLock ? 'lock' : 'all').map(gapSpan)],
    marks: losses.flatMap(({ entry, state, isTornFrom }): Mark[] => {
      const says = state === 'lost' ? `learns that it has lost ${words.it}` : 'stops waiting';
      return isTornFrom ? [] : [{ atMs: entry!.atMs, look: 'stop', tone: 'done', says }];
    }),
  };
  return withLife(lane, process);
}

/** A freeze is hatched even if the lane has nothing else to show. */
function blankLook({ condition, isUnrecorded }: Standing): Look {
  if (condition === 'frozen' && !isUnrecorded) return { look: 'hatched', tone: 'waits', says: 'frozen' };
  return { ...blank, says: condition === 'running' ? '' : condition };
}

function beliefLook(standing: Standing, words: GateWords): Look {
  const { belief, condition, isFalse } = standing;
  const isFrozen = condition === 'frozen';
  if (!belief || belief === 'lost' || belief === 'failed') return blankLook(standing);
  const { text, short, tone } = beliefStatus(belief, words);
  const look: Look = { look: belief === 'holding' ? 'bar' : 'thin', tone, label: text, short, says: text };
  if (isFalse)
    Object.assign(look, { wrong: true, label: `thinks it still ${words.holds}`, short: `thinks it ${short}` });
  return isFrozen ? { ...look, look: 'hatched', says: 'frozen' } : look;
}

function sessionLook(standing: Standing): Look {
  const { session, condition } = standing;
  const status = sessionStatuses[session ?? ''];
  if (!status) return blankLook(standing);
  const { text, short, tone } = status;
  const look = condition === 'frozen' ? 'hatched' : tone === 'holds' ? 'bar' : 'thin';
  return { look, tone, label: text, short, says: text };
}

/** Adds a process's freezes and ends to its first lane. */
function withLife(lane: Lane, { freezes, absences }: RecordedProcess): Lane {
  const ends = absences.map(({ fromMs: atMs, how }): Mark =>
    how === 'killed'
      ? { atMs, look: 'cross', tone: 'done', says: 'is killed' }
      : { atMs, look: 'tick', tone: 'done', says: 'exits' },
  );
  // A stack draws no marks of its own size, so its lane tells them in notes.
  const notes = lane.rows > 1 ? ends.map(({ atMs, says }) => ({ atMs, text: says! })) : [];
  return {
    ...lane,
    marks: [...lane.marks, ...(lane.rows > 1 ? [] : ends)],
    notes: [...(lane.notes ?? []), ...notes],
    faults: freezes.map((freeze) => ({ ...timesOf(freeze), label: 'frozen' })),
  };
}
