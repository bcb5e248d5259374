/** Sentences that count: `5 callers take a permit. The model accepts 5 calls.` */
import { isAct } from '../../../../analysis/check/harm.ts';
import type { Instant } from '../../track.ts';
import { counted, formatCount } from '../../../../text/count.ts';
import { formatDuration } from '../../../../text/duration.ts';
import { byName } from '../../../../text/names.ts';
import { plural } from '../../../../text/plural.ts';
import { formatList } from '../../../../text/sentence.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { StageCast } from './cast.ts';
import type { Passage } from './fold.ts';
import type { StepCandidate } from './tell.ts';
import { type Deed, ranks } from './telling.ts';

/** How often one kind of deed is done, and by whom. */
interface Tally {
  deed: Deed;
  /** Empty if it counts calls. */
  who: Set<string>;
  times: number;
  weight: number;
}

const mostClauses = 3;

/** A service's verdict on a call, and the record at which it is made. */
interface TimedVerdict {
  deed: Deed;
  seq: number;
}

/** A refusal is told when its caller hears of it, but the stage counts it when it is sent. */
export function verdictsIn(candidates: readonly StepCandidate[]): TimedVerdict[] {
  return candidates.flatMap(({ told, episode: { received, last } }) =>
    told.deeds
      .filter(({ verdict }) => verdict)
      .map((deed) => ({
        deed,
        seq: deed.verdict!.verb === 'refuses' && received?.request ? received.sent.seq : last.seq,
      })),
  );
}

/** @param since the step before. @param allVerdicts those of the whole run. */
export function countingSentence(
  cast: StageCast,
  { is, candidates, rounds }: Passage,
  since: Instant,
  allVerdicts: readonly TimedVerdict[],
): string {
  const tallies = new Map<string, Tally>();
  for (const { told, harms } of candidates)
    // The first deed is the outcome of the others, so it is told after them.
    for (let index = told.deeds.length - 1; index >= 0; index--)
      addDeed(
        cast,
        tallies,
        told.deeds[index]!,
        index > 0 ? 1 : ranks.indexOf(harms.some(isAct) ? 'always' : told.rank),
      );
  const lastSeq = candidates.at(-1)!.episode.last.seq;
  const decided = new Map<string, Tally>();
  for (const { deed, seq } of allVerdicts) if (since.seq < seq && seq <= lastSeq) addDeed(cast, decided, deed, 0);
  const verdicts = verdictClause(cast, [...decided.values()]);
  const deeds = [...tallies.values()].filter(({ deed }) => !deed.verdict);
  const counts = clausesOf(cast, deeds, verdicts === '' ? mostClauses : mostClauses - 1);
  if (counts === '' && verdicts === '') return candidates.at(-1)!.told.text;
  if (rounds !== undefined) return `${rounds} more rounds go the same way. In these rounds, ${verdicts || counts}.`;
  const text = counts && verdicts ? `${counts}. ${cast.run.capitalize(verdicts)}` : counts || verdicts;
  const [firstMs, lastMs] = [candidates[0]!.episode.last.atMs, candidates.at(-1)!.episode.last.atMs];
  if (is === 'burst') return firstMs === lastMs && tallies.size === 1 ? `${text} at the same instant.` : `${text}.`;
  return lastMs - since.atMs < 50 ? `${text}.` : `over the last ${formatDuration(lastMs - since.atMs)}, ${text}.`;
}

/** @returns `Ana and Cleo are done, and Bo is dead`. The deeds with the least weight may be left out. */
export function countDeeds(cast: StageCast, deeds: readonly (Deed & { weight: number })[]): string {
  const tallies = new Map<string, Tally>();
  for (const deed of deeds) addDeed(cast, tallies, deed, deed.weight);
  return clausesOf(cast, [...tallies.values()], mostClauses);
}

function addDeed({ boxOf }: StageCast, tallies: Map<string, Tally>, deed: Deed, weight: number): void {
  const { who, does } = deed;
  if (!tallies.has(does)) tallies.set(does, { deed, who: new Set(), times: 0, weight });
  const tally = tallies.get(does)!;
  tally.times++;
  tally.weight = Math.max(tally.weight, weight);
  if (who === undefined) return;
  const box = boxOf(who);
  tally.who.add(box?.kind === 'crowd' ? participantOf(who) : (box?.members[0] ?? who));
}

/** @returns `the model gets 45 calls, accepts 5 and refuses 40`; empty if no service decides anything. */
function verdictClause({ name }: StageCast, tallies: readonly Tally[]): string {
  const verdicts = tallies.flatMap(({ deed: { verdict }, times }) => (verdict ? [{ ...verdict, times }] : []));
  const services = new Set(verdicts.map(({ by }) => name(by)));
  const clauses = [...services].map((service) => {
    const own = verdicts.filter(({ by }) => name(by) === service).sort((a, b) => byName(a.verb, b.verb));
    const total = own.reduce((sum, { times }) => sum + times, 0);
    const parts =
      own.length === 1
        ? [`${own[0]!.verb} ${counted(total, 'calls')}`]
        : [`gets ${counted(total, 'calls')}`, ...own.map(({ verb, times }) => `${verb} ${formatCount(times)}`)];
    return `${service} ${formatList(parts)}`;
  });
  return joinClauses(clauses);
}

/** @returns the tallies with the most weight, in the order in which they begin. Those with one subject share a clause. */
function clausesOf(cast: StageCast, tallies: readonly Tally[], most: number): string {
  const chosen = new Set(tallies.toSorted((a, b) => b.weight - a.weight || b.times - a.times).slice(0, most));
  const clauses = new Map<unknown, { subject: string; phrases: string[] }>();
  let lastNoun: string | undefined;
  for (const tally of tallies.filter((candidate) => chosen.has(candidate))) {
    // Equal counts needn't be of the same processes, or of the same calls.
    const key = tally.who.size === 0 ? tally : [...tally.who].sort().join();
    if (!clauses.has(key)) {
      const { subject, noun } = subjectOf(cast, tally);
      const isImplied = noun !== undefined && noun === lastNoun;
      clauses.set(key, { subject: isImplied ? subject.replace(` ${noun}`, '') : subject, phrases: [] });
      lastNoun = noun;
    }
    clauses.get(key)!.phrases.push(phraseOf(tally));
  }
  return joinClauses([...clauses.values()].map(({ subject, phrases }) => `${subject} ${formatList(phrases)}`));
}

function joinClauses(clauses: readonly string[]): string {
  return clauses.length < 2 ? clauses.join('') : `${clauses.slice(0, -1).join(', ')}, and ${clauses.at(-1)!}`;
}

function phraseOf({ deed: { does, doesMany }, who, times }: Tally): string {
  const actors = who.size === 0 ? times : who.size;
  const agree = (phrase: string) => (actors === 1 ? phrase : plural(phrase));
  if (times === actors) return agree(does);
  if (doesMany) return agree(doesMany).replace('#', formatCount(times));
  if (actors > 1) return `${agree(does)} a total of ${formatCount(times)} times`;
  return `${does} ${times === 2 ? 'twice' : `${formatCount(times)} times`}`;
}

/** @returns `Ana and Bo`, `the shop and 8 workers`; and the noun, if the subject is only a count of those. */
function subjectOf({ boxOf, name }: StageCast, { who, times }: Tally): { subject: string; noun?: string } {
  if (who.size === 0) return { subject: counted(times, 'calls'), ...(times > 1 && { noun: 'calls' }) };
  const members = [...who];
  const nouns: string[] = [];
  const parts = [...new Set(members.map(boxOf))].flatMap((box) => {
    const own = members.filter((member) => boxOf(member) === box);
    if (box?.kind !== 'crowd' || own.length === 1) return own.map(name);
    nouns.push(box.name.replace(/^[\d,]+ /, ''));
    return `${own.length === box.members.length ? 'all ' : ''}${formatCount(own.length)} ${nouns.at(-1)!}`;
  });
  return { subject: formatList(parts), noun: parts.length === 1 ? nouns[0] : undefined };
}
