/** Sentences that count: `5 callers get in, and 45 are refused`. */
import { formatCount } from '../../text/count.ts';
import { formatDuration } from '../../text/duration.ts';
import { formatList } from '../../text/sentence.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { StageCast } from './cast.ts';
import type { Passage } from './fold.ts';
import { type Deed, ranks } from './telling.ts';

interface Tally {
  does: string;
  /** Empty if it counts calls. */
  who: Set<string>;
  times: number;
  weight: number;
}

const mostClauses = 4;

/** @param sinceMs the time of the step before. */
export function countingSentence(cast: StageCast, { is, candidates, rounds }: Passage, sinceMs: number): string {
  const counts = countDeeds(
    cast,
    candidates.flatMap(({ told: { deeds, rank }, isHarm }) =>
      deeds.map((deed, index) => ({ ...deed, weight: index > 0 ? 1 : ranks.indexOf(isHarm ? 'always' : rank) })),
    ),
    is === 'burst' ? mostClauses : mostClauses - 1,
  );
  const [firstMs, lastMs] = [candidates[0]!.episode.last.atMs, candidates.at(-1)!.episode.last.atMs];
  if (counts === '') return candidates.at(-1)!.told.text;
  if (is === 'burst')
    return firstMs === lastMs && !counts.includes(',') ? `${counts} at the same instant.` : `${counts}.`;
  if (rounds !== undefined) return `${rounds} more rounds go the same way. Over all of them, ${counts}.`;
  return lastMs - sinceMs < 50 ? `${counts}.` : `over the next ${formatDuration(lastMs - sinceMs)}, ${counts}.`;
}

/** @returns a clause for each of the weightiest kinds of deed, in the order in which they first occur. */
export function countDeeds(cast: StageCast, deeds: readonly (Deed & { weight: number })[], most: number): string {
  const tallies = new Map<string, Tally>();
  for (const { who, does, weight } of deeds) {
    const tally = tallies.get(does) ?? tallies.set(does, { does, who: new Set(), times: 0, weight }).get(does)!;
    tally.times++;
    tally.weight = Math.max(tally.weight, weight);
    if (who !== undefined)
      tally.who.add(cast.boxOf(who)?.kind === 'crowd' ? participantOf(who) : (cast.boxOf(who)?.members[0] ?? who));
  }
  const all = [...tallies.values()];
  const chosen = new Set(all.toSorted((a, b) => b.weight - a.weight || b.times - a.times).slice(0, most));
  let [lastNoun, lastNames] = ['', ''];
  const clauses = all
    .filter((tally) => chosen.has(tally))
    .map((tally) => {
      const { count, noun, names } = subjectOf(cast, tally);
      const subject = names ?? `${count}${noun === lastNoun ? '' : ` ${noun}`}`;
      const isSame = names === lastNames;
      [lastNoun, lastNames] = [noun, names ?? ''];
      const actors = tally.who.size === 0 ? tally.times : tally.who.size;
      const often = tally.times === 2 ? 'twice' : `${formatCount(tally.times)} times`;
      const times = tally.times > actors ? ` ${actors === 1 ? often : `(${often} in all)`}` : '';
      return `${isSame ? '' : `${subject} `}${actors === 1 ? tally.does : plural(tally.does)}${times}`;
    });
  return clauses.length < 2 ? clauses.join('') : `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)!}`;
}

function subjectOf(
  { boxOf, name }: StageCast,
  { who, times }: Tally,
): { count?: string; noun: string; names?: string } {
  if (who.size === 0)
    return times === 1 ? { noun: '', names: 'one call' } : { count: formatCount(times), noun: 'calls' };
  const members = [...who];
  const box = boxOf(members[0]!);
  const isCrowd = box?.kind === 'crowd' && members.every((member) => boxOf(member) === box);
  if (who.size === 1 || (!isCrowd && who.size <= 4)) return { noun: '', names: formatList(members.map(name)) };
  if (!isCrowd) return { count: formatCount(who.size), noun: 'processes' };
  const count = `${who.size === box.members.length ? 'all ' : ''}${formatCount(who.size)}`;
  return { count, noun: box.name.replace(/^[\d,]+ /, '') };
}

const irregular: Readonly<Record<string, string>> = {
  is: 'are',
  'isn’t': 'aren’t',
  has: 'have',
  'hasn’t': 'haven’t',
  does: 'do',
  'doesn’t': 'don’t',
  goes: 'go',
};

/** `waits for its turn` → `wait for their turn`. */
function plural(phrase: string): string {
  const verb = (word: string) =>
    irregular[word] ??
    word
      .replace(/ies$/, 'y')
      .replace(/(ch|sh|ss)es$/, '$1 ')
      .replace(/s$/, '')
      .trim();
  return phrase
    .replace(/^(still )?(\S+)/, (_, still: string = '', word: string) => still + verb(word))
    .replace(/, and (\S+)/, (_, word: string) => `, and ${verb(word)}`)
    .replace(/\bit (holds|leads|has)\b/, (_, word: string) => `they ${verb(word)}`)
    .replace(/\bitself\b/, 'themselves')
    .replace(/\bits\b/, 'their');
}
