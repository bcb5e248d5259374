/** What all pictures of a recording are made from. */
import { type GateWords, stranger } from '../../analysis/check/gate-story.ts';
import { claimsOfRecording, type RecordingClaim } from '../../analysis/check/recording-claims.ts';
import { type RecordingFacts, recordingOf } from '../../analysis/facts/recording.ts';
import type { RecordedProcess } from '../../analysis/facts/recording/process.ts';
import { formatDuration } from '../../text/duration.ts';
import { capitalize, formatFirst, formatList } from '../../text/sentence.ts';
import type { Trace } from '../../trace/record.ts';
import { type Instant, type Track, valueAt } from '../stage/track.ts';
import { passagesOf, type RecordedPassage } from './passages.ts';
import { letGoOf, type Standing, standingsOf } from './standing.ts';
import { tellRecording } from './tell-recording.ts';
import { beliefStatus, lockWordsOf } from './wording.ts';

export interface Narrative {
  trace: Trace;
  facts: RecordingFacts;
  /** The programs are still running, so the recording ends at the present. */
  isLive: boolean;
  words: GateWords;
  standings: ReadonlyMap<RecordedProcess, Track<Standing>>;
  passages: RecordedPassage[];
  claims: RecordingClaim[];
}

export function narrativeOf(trace: Trace, isLive = false): Narrative {
  const facts = recordingOf(trace);
  const words = lockWordsOf(facts);
  return {
    trace,
    facts,
    isLive,
    words,
    standings: new Map(facts.processes.map((process) => [process, standingsOf(facts, process)])),
    passages: passagesOf(tellRecording(facts), words),
    claims: claimsOfRecording(trace),
  };
}

const mostNames = 4;

/** Says who is there, and how much is known. */
export function openingOf({ facts, isLive }: Narrative): string {
  const { processes, lock, isObserved, start } = facts;
  if (processes.length === 0)
    return `No process has used a session, a lock, a retry or a breaker${isLive ? ' yet' : ''}.`;
  const names = processes.map(({ name }) => name);
  const who = names.length > mostNames ? formatFirst(names, mostNames) : formatList(names);
  return [
    `This is a recording of ${who}${lock ? `, at the ${lock.kind} ${lock.path}` : ''}.`,
    facts.isTrimmed && `What happened before ${formatDuration(start.atMs)} is left out.`,
    lock && !isObserved && 'The server isn’t observed, so the pictures show only what each process believes.',
  ]
    .filter(Boolean)
    .join(' ');
}

/** Says how things stand at the end, which is the present in a live recording. */
export function closingOf(narrative: Narrative): string {
  const { facts, isLive, standings, words } = narrative;
  if (facts.processes.length === 0) return openingOf(narrative);
  const namesByState = new Map<string, string[]>();
  for (const [process, track] of standings) {
    const state = stateAt(process, valueAt(track, facts.end)!, facts.end, words);
    namesByState.set(state, [...(namesByState.get(state) ?? []), process.name]);
  }
  const clauses = [...namesByState].map(([state, names]) =>
    names.length === 1
      ? `${names[0]} ${state}`
      : `${names.length > 3 ? `${names.length} processes` : formatList(names)} ${inPlural(state)}`,
  );
  const holders = facts.holdings.filter(({ toSeq }) => toSeq === Infinity);
  const isNews = holders.some(({ who }) => {
    const [, track] = [...standings].find(([{ name }]) => name === who) ?? [];
    return !track || valueAt(track, facts.end)!.belief !== 'holding';
  });
  const owners = holders.map((turn) =>
    letGoOf(facts, turn) ? `a znode that ${turn.who} has left behind` : (turn.who ?? stranger),
  );
  const truth = isNews ? ` On the server, ${words.it} belongs to ${formatList(owners)}.` : '';
  return `${capitalize(isLive ? 'right now' : 'when the recording ends')}, ${clauses.join('; ')}.${truth}`;
}

function inPlural(state: string): string {
  const irregular: Record<string, string> = { is: 'are', has: 'have', it: 'they' };
  return state.replace(
    /\b(is|has|it|(?:believe|hold|lead|wait|ask|release|leave|step)s)\b/g,
    (word) => irregular[word] ?? word.slice(0, -1),
  );
}

function stateAt({ calls }: RecordedProcess, standing: Standing, end: Instant, words: GateWords): string {
  const { condition, belief, isFalse, isUnrecorded, session } = standing;
  if (condition === 'killed' || condition === 'exited') return condition === 'killed' ? 'is dead' : 'has exited';
  if (isUnrecorded) return 'is in an unknown state';
  const claim = `${isFalse ? 'wrongly ' : ''}believes that it ${words.holds}`;
  if (condition === 'frozen') return belief === 'holding' ? `is frozen, and ${claim}` : 'is frozen';
  if (belief) return belief === 'holding' ? claim : beliefStatus(belief, words).text;
  if (calls.some(({ toSeq }) => toSeq === end.seq)) return 'is in a call';
  return session === 'suspended' || session === 'connecting' ? 'has no connection to ZooKeeper' : 'is idle';
}
