/** Groups a recording's happenings into the steps of its narration. */
import type { GateWords } from '../../analysis/check/gate-story.ts';
import { groupBy } from '../../collections/group-by.ts';
import { counted, formatCount } from '../../text/count.ts';
import { formatList } from '../../text/sentence.ts';
import type { Instant } from '../stage/track.ts';
import type { Happening, RoutineKind } from './happening.ts';

/** It stands at its last happening. */
export interface RecordedPassage extends Instant {
  happenings: Happening[];
  text: string;
  /** It only counts its happenings. */
  isCounted: boolean;
}

/** The windows are fixed in time, so that the steps of a growing recording stay as they are. */
const windowMs = 1000;
/** If more routine things than this follow each other within a window, they are counted in one step. */
const mostTold = 20;
const mostNamed = 4;

export function passagesOf(happenings: readonly Happening[], words: GateWords): RecordedPassage[] {
  const runs: Happening[][] = [];
  for (const happening of happenings) {
    const last = runs.at(-1)?.at(-1);
    const isAlike = last?.tally && happening.tally && windowOf(last) === windowOf(happening);
    if (isAlike) runs.at(-1)!.push(happening);
    else runs.push([happening]);
  }
  const passages: RecordedPassage[] = [];
  for (const run of runs) {
    const isCounted = run.length > mostTold;
    for (const own of isCounted ? [run] : run.map((happening) => [happening])) {
      const { atMs, seq } = own.at(-1)!;
      const text = isCounted ? countingText(own, words) : own[0]!.text;
      const last = passages.at(-1);
      // A step is a record, so what happens at one record is told together.
      if (last?.seq === seq)
        Object.assign(last, { happenings: [...last.happenings, ...own], text: `${last.text} ${text}` });
      else passages.push({ atMs, seq, happenings: own, text, isCounted });
    }
  }
  return passages;
}

const windowOf = ({ atMs }: Instant): number => Math.floor(atMs / windowMs);

function countingText(happenings: readonly Happening[], words: GateWords): string {
  const byProcess = [...groupBy(happenings, ({ who }) => who)].filter(([who]) => !who.startsWith('/'));
  const groups =
    byProcess.length > mostNamed ? [[`the group of ${byProcess.length} processes`, happenings] as const] : byProcess;
  const sentences = groups.flatMap(([who, own]) => {
    const deeds = deedsIn(own, words);
    return deeds.length > 0 ? `${who} ${formatList(deeds)}` : [];
  });
  return sentences.length > 0 ? `Within a second, ${sentences.join('; ')}.` : 'The line for the lock moves on.';
}

function deedsIn(happenings: readonly Happening[], { it, takes, releases }: GateWords): string[] {
  const phrases: [RoutineKind, (count: number) => string][] = [
    ['asks', (count) => `asks for ${it} ${times(count)}`],
    ['takes', (count) => `${takes} ${times(count)}`],
    ['releases', (count) => `${releases} ${times(count)}`],
    ['tries', (count) => `calls the service ${times(count)}`],
    ['ok', (count) => `gets ${counted(count, 'answers')}`],
    ['failed', (count) => `has ${counted(count, 'failures')}${reasonsIn(happenings)}`],
    ['refused', (count) => `refuses ${counted(count, 'calls')} itself`],
    ['cancelled', (count) => `cancels ${counted(count, 'calls')}`],
  ];
  return phrases.flatMap(([tally, phrase]) => {
    const { length } = happenings.filter((happening) => happening.tally === tally);
    return length > 0 ? phrase(length) : [];
  });
}

/** @returns ` (3 unavailable; 2 throttled, Retry-After 2 s)`, or nothing if no failure has a reason. */
function reasonsIn(happenings: readonly Happening[]): string {
  const failed = happenings.filter(({ tally }) => tally === 'failed');
  const counts = [...groupBy(failed, ({ reason }) => reason)].flatMap(([reason, { length }]) =>
    reason === undefined ? [] : `${formatCount(length)} ${reason}`,
  );
  return counts.length > 0
    ? ` (${counts.slice(0, mostNamed).join('; ')}${counts.length > mostNamed ? '; …' : ''})`
    : '';
}

function times(count: number): string {
  return count === 1 ? 'once' : count === 2 ? 'twice' : `${formatCount(count)} times`;
}
