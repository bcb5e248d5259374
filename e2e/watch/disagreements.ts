/**
 * Compares what the tools tell with each other, and with the truth.
 *
 * The tools that read a recording must use the same words. Two others have other evidence, so each is held to the truth as far as
 * its evidence goes. A server's log dates a loss a moment before the observer hears of it. A test's report sees no belief, only
 * requests: it says "at least", up to the culprit's last late one, and can't accuse a process that never sends one.
 */
import { type Lapse, lapsesByReceipts, lapsesOf } from './lapses.ts';
import type { Plan } from './plan.ts';
import { bandsIn, type ListedBelief, type Story, storyIn, type Told } from './told.ts';
import type { Bracket, Truth } from './truth.ts';

export const livePage = 'the live page';
export const report = 'the test’s report';
export const withLog = 'open with the log';

/** A lapse, and how much of it a tool's evidence has to show. */
interface Shown extends Lapse {
  /** Not above zero if the tool may miss it. */
  leastMs: number;
  /** The evidence dates neither its start nor all holders. */
  isPartial: boolean;
}

function shownTo(tool: string, { permits, isObserved }: Plan, truth: Truth): Shown[] {
  const lapses = (tool === report ? lapsesByReceipts : lapsesOf)(truth, permits);
  const isPartial = !isObserved && tool !== report && tool !== withLog;
  return lapses.map((lapse) => ({
    ...lapse,
    isPartial,
    leastMs: isPartial ? Math.min(lapse.lengthMs[0], lapse.to[0] - lapse.provenMs) : lapse.lengthMs[0],
  }));
}

type Claim = Omit<Story, 'length'>;

function fits({ who, lengthMs, isAtLeast, meanwhile, isOverLimit }: Claim, lapse: Shown): boolean {
  const { sure, possible } = lapse.meanwhile;
  const isLongEnough = lengthMs[1] >= (isAtLeast ? lapse.leastMs : lapse.lengthMs[0]);
  const hasAll = (lapse.isPartial && isAtLeast) || sure.every((name) => meanwhile?.includes(name) ?? true);
  const hasNoOther = (meanwhile ?? []).every((name) => possible.includes(name.replace('another part of ', '')));
  const isLimitRight = isOverLimit ? lapse.isOverLimit.possible : isOverLimit === undefined || !lapse.isOverLimit.sure;
  return who === lapse.who && isLongEnough && lengthMs[0] <= lapse.lengthMs[1] && hasAll && hasNoOther && isLimitRight;
}

/** The one to tell is the longest of those that put the gate over its limit, or else of all. */
function isSurelyWorse(a: Shown, b: Shown, toldMs: number): boolean {
  if (a === b || a.leastMs <= 0) return false;
  if (a.isOverLimit.sure && !b.isOverLimit.possible) return true;
  return (a.isOverLimit.sure || !b.isOverLimit.possible) && a.leastMs > Math.min(b.lengthMs[1], toldMs);
}

const range = ([least, most]: Bracket): string => `${least.toFixed(0)} to ${most.toFixed(0)} ms`;

function describe(lapses: readonly Shown[]): string {
  const long = lapses.filter(({ lengthMs }) => lengthMs[0] > 0);
  const each = long.map(({ who, lengthMs, leastMs, meanwhile }) => {
    return `${who} for ${range(lengthMs)} (${leastMs.toFixed(0)} ms shown) beside ${meanwhile.sure.join(' and ') || 'nobody'}`;
  });
  return each.join(', and ') || 'nobody';
}

function isTrue(story: Story | undefined, lapses: readonly Shown[]): boolean {
  if (!story) return lapses.every(({ leastMs }) => leastMs <= 0);
  const isWorst = (lapse: Shown) => !lapses.some((other) => isSurelyWorse(other, lapse, story.lengthMs[1]));
  return lapses.some((lapse) => fits(story, lapse) && isWorst(lapse));
}

const claimOf = ({ durationMs, ...listed }: ListedBelief): Claim => ({
  ...listed,
  lengthMs: [durationMs - 0.5, durationMs + 0.5],
});

function isWhole(list: readonly ListedBelief[], lapses: readonly Shown[]): boolean {
  const claims = list.map(claimOf);
  return (
    claims.every((claim) => lapses.some((lapse) => fits(claim, lapse))) &&
    lapses.every((lapse) => lapse.leastMs <= 0 || claims.some((claim) => fits(claim, lapse)))
  );
}

function quote(story: Story | undefined, withHolders = true): string {
  if (!story) return 'nobody';
  const { who, isAtLeast, length, meanwhile, isOverLimit } = story;
  const others = withHolders && meanwhile ? ` beside ${meanwhile.join(' and ') || 'nobody'}` : '';
  const limit = withHolders && isOverLimit !== undefined ? `, ${isOverLimit ? 'over' : 'within'} the limit` : '';
  return `${who} for ${isAtLeast ? 'at least ' : ''}${length}${others}${limit}`;
}

function areSame(a: readonly ListedBelief[], b: readonly ListedBelief[]): boolean {
  const rest = ({ who, isAtLeast, meanwhile, isOverLimit }: ListedBelief) =>
    JSON.stringify([who, isAtLeast, meanwhile.toSorted(), isOverLimit]);
  const isSame = (own: ListedBelief, other: ListedBelief) =>
    rest(own) === rest(other) && Math.abs(own.durationMs - other.durationMs) <= 1;
  return a.length === b.length && a.every((own) => b.some((other) => isSame(own, other)));
}

export function disagreementsIn({ words, lists }: Told, plan: Plan, truth: Truth): string[] {
  const found: string[] = [];
  const checked = storyIn(words['check']!);
  const { figure, ...sentences } = words;
  const [bands, drawable] = [bandsIn(figure!), shownTo('figure', plan, truth)];
  if (checked && !bands.some((band) => quote(band) === quote(checked, false)))
    found.push(
      `figure accuses ${bands.map((band) => quote(band)).join(', ') || 'nobody'}, but check ${quote(checked)}`,
    );
  for (const band of bands)
    if (!drawable.some((lapse) => fits(band, lapse)))
      found.push(`figure accuses ${quote(band)}, but the logs ${describe(drawable)}`);
  for (const [tool, text] of Object.entries(sentences)) {
    const [story, lapses] = [storyIn(text), shownTo(tool, plan, truth)];
    if (!isTrue(story, lapses)) found.push(`${tool} accuses ${quote(story)}, but the logs ${describe(lapses)}`);
    if (tool === report && story?.isAtLeast === false) found.push(`${tool} claims to know when the belief ended`);
    const hasHolders = story?.meanwhile !== undefined;
    if (story && !hasHolders && tool !== livePage) found.push(`${tool} doesn’t say who held the gate meanwhile`);
    if (tool !== report && tool !== withLog && quote(story, hasHolders) !== quote(checked, hasHolders))
      found.push(`${tool} accuses ${quote(story)}, but check ${quote(checked)}`);
  }
  for (const [tool, list] of Object.entries(lists)) {
    const [listed, lapses] = [`${tool} --json has ${JSON.stringify(list)}`, shownTo(tool, plan, truth)];
    if (!isWhole(list, lapses)) found.push(`${listed}, but the logs ${describe(lapses)}`);
    if (tool !== withLog && !areSame(list, lists['check']!))
      found.push(`${listed}, but check ${JSON.stringify(lists['check'])}`);
  }
  return found;
}
