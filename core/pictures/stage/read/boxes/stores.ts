/** What stores hold. */

import type { Step } from '../../../../analysis/facts/steps.ts';
import { stockReader } from '../../../../analysis/facts/stock.ts';
import { type ResourceWrite, writeAt } from '../../../../analysis/facts/writes.ts';
import type { CardBox, StagePage, StagePart, Status } from '../../stage.ts';
import { type Instant, instantOf, type Track, valueAt } from '../../track.ts';
import type { OrderInput } from '../../../../machines/stock/order.ts';
import type { Feed, Stream } from '../../../../trace/feed.ts';
import { fieldOf, numberOf, textOf } from '../../../../trace/fields.ts';
import { machineOf, participantOf } from '../../../../trace/participant-of.ts';
import { type Cast, type Hindsight, type Member, membersOf, spansOf } from '../cast.ts';
import {
  beforeStart,
  derived,
  forecast,
  inHindsight,
  keptIf,
  latest,
  oncePerFeed,
  openEntries,
  openTrack,
  picked,
  put,
  trackOf,
} from '../open-tracks.ts';
import { judged, toneAt } from './harmed.ts';

type Content = Status & { note?: string };

const empty: Content = { text: 'empty', tone: 'done' };

/** The last write that a resource accepted, in the timeline's words where it has them, and what it has refused since. */
export function resourceParts(feed: Feed, cast: Cast, member: Member): StagePart[] {
  const { address, machine, input } = member;
  const numbered = tokenNumbersOf(feed, cast);
  const refusal = trackOf(feed, writesTo(member), ({ isAccepted, who, token }) =>
    isAccepted ? null : { by: who, token: numbered(token) },
  );
  const highest = trackOf(
    feed,
    writesTo(member),
    ({ isAccepted, token }) => (isAccepted ? numbered(token) : undefined),
    0,
  );
  const fence = fieldOf(input, 'checks') === true ? highest : undefined;
  // A resource that one of several lock services guards has that service's id.
  const name =
    machine === 'resource' && address.includes('/')
      ? cast.boxes?.find(({ id }) => id === machineOf(address))?.name
      : undefined;
  const page: StagePart = { is: 'page', name, value: lastWriteOf(feed, cast, member), fence, refusal };
  if (machine !== 'programmedStore') return [page];
  // A reader's check is drawn as a fence if it has acted like one.
  function hasFenced(): boolean {
    const refused = refusal.filter(([, , write]) => write);
    const areLower = refused.every(
      ([atMs, seq, write]) => (write!.token ?? Infinity) < valueAt(highest, { atMs, seq })!,
    );
    return refused.length > 0 && areLower;
  }
  return [inHindsight(page, () => [hasFenced() ? { ...page, fence: highest } : page])];
}

function writesTo({ steps }: Pick<Member, 'steps'>): Stream<Instant & Omit<ResourceWrite, 'turn'>> {
  return picked(steps, (step) => (step.event.type === 'write' ? { ...writeAt(step), seq: step.seq } : undefined));
}

/** @returns what a write stands for in a story. */
export function writtenValue({ scene }: Pick<Cast, 'scene'>, { event }: Step, who: string): string | undefined {
  return scene?.writes?.[textOf(event, 'write') ?? who] ?? scene?.writes?.[who];
}

function lastWriteOf(feed: Feed, cast: Cast, member: Member): Track<StagePage> {
  const wordsAfter = cast.hindsight?.storedIn(member.address);
  const value = openTrack<StagePage>(feed, { ...empty, text: wordsAfter?.() ?? empty.text });
  const notes = new Map<unknown, string>();
  const holders = membersOf(feed, cast).filter(
    ({ machine }) => machine === 'lockHolder' || machine === 'checkingHolder',
  );
  for (const { address, steps } of holders)
    steps.forEach(({ from, to, atMs }) => {
      if (to === 'calling.working' && from !== to)
        notes.set(address, `as of ${cast.instant(1000 * Math.floor(atMs / 1000)).replace(/^0 ms/, '0 s')}`);
    });
  judged(feed, writesTo(member)).forEach(({ step, who, isAccepted, isAnnouncement }) => {
    if (!isAccepted || isAnnouncement) return;
    const [tone, short] = [toneAt(cast, step, 'done'), `${cast.nameOf(who)}’s`];
    const text =
      writtenValue(cast, step, who) ?? wordsAfter?.(step) ?? `${short} ${tone === 'harm' ? 'old ' : ''}write`;
    put(value, step, { text, short, tone, by: who, note: notes.get(step.event['from']) });
  });
  return value;
}

/** @returns a function that numbers the locks' tokens 1, 2, 3 as they are granted, since zxids are too long to read. */
export const tokenNumbersOf = oncePerFeed((feed, { hindsight }: Cast): Hindsight['shownToken'] => {
  if (hindsight) return hindsight.shownToken;
  // Limitation: it forgets none, since a frozen holder may use its token at any time.
  const numbers = new Map<unknown, number>();
  feed.records('step').forEach(({ actor, effects }) => {
    const token = effects.find(({ type }) => type === 'held')?.['token'];
    if (token !== undefined && machineOf(actor) === 'lock' && !numbers.has(token)) numbers.set(token, numbers.size + 1);
  });
  return (token) => numbers.get(token) ?? token;
});

/** @returns who has a grantor's lock or lease after its step: null if nobody does, and undefined if that doesn't change. */
export function holderAfter({ effects }: Step): string | null | undefined {
  const last = effects.findLast(({ type }) => type === 'leased' || type === 'ended');
  return last && (last.type === 'leased' ? participantOf(textOf(last, 'holder') ?? '') : null);
}

/** For a machine that reports its content with an effect. The timeline's words come first. */
function contentOf(feed: Feed, cast: Cast, member: Member): Track<Content> {
  const { address, input, steps } = member;
  const delivered = numberOf(input, 'delivered');
  const first = delivered === undefined ? empty : { ...empty, text: `${delivered} left` };
  const reported = trackOf(feed, steps, reportedContent, first);
  const spans = spansOf(cast, participantOf(address), member);
  return derived(feed, [reported, spans], (): Content | undefined => {
    const span = latest(spans);
    return span?.look === 'ground' && span.says
      ? { text: span.says, short: span.short, tone: span.tone }
      : latest(reported);
  });
}

/** The count beside what is really on the shelf, and each request that has reached the stock. */
export function stockParts(feed: Feed, cast: Cast, member: Member): StagePart[] {
  const delivered = numberOf(member.input, 'delivered')!;
  const shelf = openTrack(feed, { counted: delivered, real: delivered });
  const entries = openEntries(feed);
  picked(member.steps, stockReader(delivered)).forEach(({ step, by, count, real, isSurplus }) => {
    put(shelf, step, { counted: count, real });
    const text = by === 0 ? 'no change' : by > 0 ? `+${by}` : `−${-by}`;
    const status: Track<Status> = [[step.atMs, step.seq, { text, tone: isSurplus ? 'waits' : 'done' }]];
    entries.push({ from: instantOf(step), label: `${step.event.type}(${textOf(step.event, 'order')})`, status });
  });
  const books: StagePart = { is: 'value', value: contentOf(feed, cast, member), shelf };
  return cast.isStory ? [books] : [books, { is: 'entries', entries }];
}

export function bookOf(feed: Feed, { actors }: Cast, { machine, input }: Member): Pick<CardBox, 'book'> {
  if (machine !== 'order') return {};
  const { id, stock } = input as OrderInput;
  let onShelf = numberOf(actors[stock]?.input, 'delivered') ?? 0;
  const book: CardBox['book'] = openTrack(feed);
  picked(feed.steps(stock), stockReader(onShelf)).forEach(({ step, by, real }) => {
    const taken = real < onShelf ? 'real' : 'phantom';
    if (step.event['order'] === id) put(book, step, by < 0 ? taken : null);
    onShelf = real;
  });
  return { book };
}

function reportedContent({ effects }: Step): Content | undefined {
  const count = numberOf(
    effects.findLast(({ type }) => type === 'has'),
    'count',
  );
  return count === undefined ? undefined : { text: `${count} left`, tone: 'done' };
}

const mostKeys = 3;
const records: Readonly<Record<string, Content>> = {
  inProgress: { text: 'claimed', tone: 'waits' },
  done: { text: 'result saved', tone: 'holds' },
  success: { text: 'result saved', tone: 'holds' },
  failed: { text: 'error saved', tone: 'waits' },
};
const absent: Content = { text: 'not there', tone: 'done' };

/** A value for each of the first idempotency keys. */
export function keyParts(feed: Feed, _cast: Cast, { steps }: Member): StagePart[] {
  const requests = new Map<unknown, unknown>();
  const keys: string[] = [];
  const values = Array.from({ length: mostKeys }, () => openTrack<Content>(feed));
  steps.forEach((step) => {
    if (step.event.type === 'consult') requests.set(step.event['id'], step.event['request']);
    for (const effect of step.effects) {
      const { message } = effect;
      const [id, result] = [fieldOf(message, 'call') ?? effect['id'], fieldOf(message ?? effect, 'result')];
      const request = requests.get(id);
      const note = textOf(request, 'key');
      if (result === undefined || note === undefined) continue;
      requests.delete(id);
      if (!keys.includes(note) && keys.length < mostKeys)
        put(values[keys.push(note) - 1]!, beforeStart, { ...absent, note });
      const [value, content] = [values[keys.indexOf(note)], contentAfter(request, result)];
      if (!value || !content) continue;
      const untilMs = numberOf(result, 'untilMs') ?? step.atMs + (numberOf(request, 'forMs') ?? Infinity);
      put(value, step, { ...content, note });
      forecast(value, step, untilMs, { ...absent, note });
    }
  });
  return values.map((value) => keptIf({ is: 'value', on: 'key', value }, () => value.length > 0));
}

function contentAfter(request: unknown, result: unknown): Content | undefined {
  const [op, answer] = [textOf(request, 'op'), textOf(result, 'type')];
  if (answer === 'claimed') return records['inProgress'];
  if (answer === 'found') return records[textOf(fieldOf(result, 'record'), 'status') ?? ''];
  if (answer === 'unavailable') return op === 'get' ? undefined : { text: 'unknown', tone: 'doubtful' };
  if (answer === 'nothing') return absent;
  if (answer !== 'stored') return undefined;
  return op === 'release' ? absent : records[textOf(fieldOf(request, 'record'), 'status') ?? 'done'];
}
