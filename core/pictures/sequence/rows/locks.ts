/** Who holds, waits and is mistaken, how a lock is lost, and what a store does with a write. */
import { strandedOn } from '../../../analysis/facts/cut-off-servers.ts';
import { shownToken } from '../../../analysis/facts/fencing-numbers.ts';
import { grantsOf } from '../../../analysis/facts/holdings.ts';
import { noticeableMs } from '../../../analysis/facts/beliefs.ts';
import { sessionHistoryOf } from '../../../analysis/facts/session-history.ts';
import { expiriesOf } from '../../../analysis/facts/sessions.ts';
import { endMsOf, type Step, stepsOf, stepsWith } from '../../../analysis/facts/steps.ts';
import { writesOf } from '../../../analysis/facts/writes.ts';
import type { CardBox, Status } from '../../stage/stage.ts';
import { type Instant, valueAt } from '../../stage/track.ts';
import type { MachineId } from '../../../machines/catalogue.ts';
import { formatDuration } from '../../../text/duration.ts';
import { numberOf, textOf } from '../../../trace/fields.ts';
import type { RecordOf } from '../../../trace/record.ts';
import { checkedToken } from '../../stage/read/steps/labels.ts';
import {
  justAfter,
  noteEntry,
  type SequenceEntry,
  type SequenceFindings,
  type SequenceSource,
  type TimedPeriod,
} from './entry.ts';
import { blockedNotes, recoveryNotes } from './lock-queue.ts';
import { expiryText, holderWords, standingLegend, type StandingWords } from './wording.ts';
import { workPeriods } from './work.ts';

export function readLocks(source: SequenceSource): SequenceFindings {
  const contenders = contendersOf(source);
  const periods = contenders.flatMap((card) => standingsOf(source, card));
  const entries = [
    ...periods.flatMap((period, index) => standingNote(source, period, periods[index - 1])),
    ...periods.flatMap((period) => overlapNote(source, period, periods)),
    ...blockedNotes(source, periods),
    ...recoveryNotes(source),
    ...expiriesOf(source.run.trace).flatMap((expiry, index, all) =>
      // Every server of an ensemble records it.
      all.findIndex(({ record }) => record.session === expiry.record.session) === index
        ? expiryNote(source, expiry)
        : [],
    ),
    ...stepsWith(source.run.trace, 'ended').flatMap((step) => takenAwayNote(source, step)),
    ...storeNotes(source),
  ];
  return { entries, periods: [...periods, ...workPeriods(source, contenders)] };
}

const holdingMachines: readonly MachineId[] = [
  'lock',
  'kazooLock',
  'homemadeLock',
  'singleZnodeLock',
  'lockClient',
  'lease',
  'registrar',
];

/** @returns the cards whose bars show what they hold. */
export function contendersOf({ cast }: SequenceSource): CardBox[] {
  const boxes = new Set(holdingMachines.flatMap((machine) => [...cast.boxesWith(machine)]));
  return cast.boxes.filter((box): box is CardBox => box.kind === 'card' && boxes.has(box));
}

type Standing = 'holds' | 'waits' | 'doubts' | 'mistaken';

function wordsOf({ cast, isCandidate }: SequenceSource, column: string): StandingWords {
  const box = cast.boxOf(column);
  if (isCandidate(column)) return { holds: 'leads', waits: 'waits to be elected', doubts: 'may no longer lead' };
  if (cast.boxesWith('registrar').has(box)) return { holds: 'is listed', waits: 'waits', doubts: 'may not be listed' };
  return holderWords(cast.heldBy(column));
}

function standingOf(
  { belief, isFalse, tone }: Status,
  before: Standing | undefined,
  isHung: boolean,
): Standing | undefined {
  if (belief !== undefined) return isFalse ? 'mistaken' : 'holds';
  // A waiter that checks the queue again is still waiting, and a holder whose work hangs still holds.
  if (isHung || (tone === 'calls' && before === 'waits')) return before;
  return tone === 'waits' ? 'waits' : tone === 'doubtful' ? 'doubts' : undefined;
}

function standingsOf(source: SequenceSource, card: CardBox): TimedPeriod[] {
  const legend = standingLegend(wordsOf(source, card.id));
  const periods: TimedPeriod[] = [];
  let current: Standing | undefined;
  for (const [atMs, seq, status] of card.status) {
    const now = { atMs, seq };
    const look = standingOf(status, current, valueAt(card.condition, now) === 'hung');
    if (look === current) continue;
    if (current) periods.at(-1)!.to = now;
    if (look) periods.push({ column: card.id, look, legend: legend[look], from: now, to: undefined });
    current = look;
  }
  const endMs = endMsOf(source.run.trace);
  const doesHarm = card.status.some(([, , { isFalse, tone }]) => isFalse && tone === 'harm');
  return periods
    .filter(({ look, from, to }) => look === 'holds' || (to?.atMs ?? endMs) - from.atMs >= noticeableMs)
    .map((period) => (doesHarm && period.look === 'mistaken' ? { ...period, look: 'harms' } : period));
}

/** A frozen process gets its note when it wakes up. */
function standingNote(source: SequenceSource, period: TimedPeriod, before: TimedPeriod | undefined): SequenceEntry[] {
  const { cast } = source;
  const { column, look, from } = period;
  if ((look !== 'mistaken' && look !== 'harms') || valueAt(cast.boxOf(column)!.condition, from) === 'frozen') return [];
  const hasHeld = before?.column === column && before.look === 'holds';
  // It follows the note on why the belief has become false.
  const after = justAfter(from, 'change');
  const text = `${hasHeld ? 'Still' : 'Wrongly'} thinks it ${wordsOf(source, column).holds}`;
  return [noteEntry(after, column, 'risk', text, { isLandmark: true })];
}

/** A new holder starts while the one before it is still at work. Where that does harm, the harm says enough. */
function overlapNote(
  { run, cast, isCandidate }: SequenceSource,
  { column, look, from }: TimedPeriod,
  all: readonly TimedPeriod[],
): SequenceEntry[] {
  const rival = all.find(
    (other) =>
      other.look === 'mistaken' &&
      other.from.seq < from.seq &&
      (other.to?.seq ?? Infinity) > from.seq &&
      !valueAt(cast.boxOf(other.column)!.condition, from),
  );
  if (look !== 'holds' || !rival || !cast.run.figure.bands.some(({ between }) => between.includes(column))) return [];
  const role = isCandidate(column) ? 'leader' : 'holder';
  const text = run.capitalize(`${cast.name(rival.column)} and ${cast.name(column)} now both act as the ${role}`);
  return [noteEntry(justAfter(from, 'change'), column, 'risk', text, { isLandmark: true })];
}

function expiryNote(
  { run, cast, episodes, isCandidate }: SequenceSource,
  { who, record }: { who: string; record: RecordOf<'session'> },
): SequenceEntry[] {
  const box = cast.boxOf(who);
  const server = cast.boxOf(record.actor);
  if (!box || !server) return [];
  const { first, changes } = episodes.bySeq[record.seq]!;
  const paths = changes.flatMap((change) =>
    change.kind === 'znode' && change.owner === record.session ? change.path : [],
  );
  const wasHeld = grantsOf(run.trace).some(({ step }) =>
    step.effects.some(({ path }) => paths.includes(path as string)),
  );
  const held = isCandidate(who) ? 'the lead' : cast.heldBy(who);
  const znode = paths[0] && cast.znodeName(paths[0]);
  const heard = sessionHistoryOf(run.trace, who).findLast(
    ({ session, expiresMs, seq }) => session === record.session && expiresMs !== undefined && seq < record.seq,
  );
  const cut = heard && strandedOn(run.trace, who, heard.atMs, record.atMs);
  const silence = cut ? `Heartbeats stop at ${run.whoIs(cut.server)}` : undefined;
  const cause = first.kind === 'fault' ? 'By force' : silence;
  const opened = sessionHistoryOf(run.trace, who).findLast(
    ({ change, seq }) => change === 'opened' && seq < record.seq,
  );
  const session = `${cast.name(who)}’s ${opened && opened.session !== record.session ? 'old ' : ''}session`;
  const text = expiryText(session, { cause, held: wasHeld ? held : undefined, znode });
  return [noteEntry(record, server.id, 'wait', text, { isLandmark: true, kind: 'A session expires' })];
}

/** A lock service or a grantor ends a holder's term. */
function takenAwayNote({ run, cast, isCandidate }: SequenceSource, step: Step): SequenceEntry[] {
  const { actor, atMs, seq, effects, event } = step;
  const ended = effects.find(({ type }) => type === 'ended');
  const holder = textOf(ended, 'holder');
  const box = cast.boxOf(actor);
  if (holder === undefined || !box || event.type === 'release' || textOf(ended, 'why') === 'released') return [];
  const loses = `${cast.name(holder)} loses ${isCandidate(holder) ? 'the lead' : cast.heldBy(holder)}`;
  const start = stepsOf(run.trace, actor).findLast((own) => own.seq < seq && beginsTerm(own));
  const since = formatDuration(atMs - (start?.atMs ?? 0));
  const causes: Record<string, string> = {
    expired: `The TTL runs out after ${since}`,
    takenOver: `Not renewed for ${since}`,
    closed: 'The connection is closed',
    forgotten: 'Forgets who holds it',
  };
  const cause = causes[textOf(ended, 'why') ?? (event.type.startsWith('xstate.after') ? 'expired' : '')];
  const text = cause === undefined ? run.capitalize(loses) : `${cause}: ${loses}`;
  return [noteEntry(step, box.id, 'wait', text, { isLandmark: true })];
}

function beginsTerm({ effects }: Step): boolean {
  return effects.some(({ type, message }) => type === 'leased' || textOf(message, 'type') === 'renewed');
}

function storeNotes(source: SequenceSource): SequenceEntry[] {
  const { run, cast } = source;
  const stores = (['resource', 'guardedStore', 'report'] as const).flatMap((machine) => cast.addressesOf(machine));
  const harmed = new Set(run.harms.map(({ seq }) => seq));
  return stores.flatMap((store) => {
    const column = cast.boxOf(store)?.id;
    let highest: number | undefined;
    return writesOf(run.trace, store).flatMap(({ step, who, isAccepted, lateAfter, overwrites, ...write }) => {
      const token = checkedToken(cast, store, write.token);
      const note = (at: Instant, look: 'plain' | 'guard' | 'harm', text: string): SequenceEntry[] =>
        column === undefined ? [] : [noteEntry(at, column, look, text)];
      if (!isAccepted) return note(step, 'guard', refusalText(source, step, token));
      if (overwrites && harmed.has(step.seq))
        return note(
          step,
          'harm',
          `Overwrites ${cast.name(overwrites.who)}’s update, which ${cast.name(who)} never read`,
        );
      if (lateAfter !== undefined && harmed.has(step.seq))
        return note(step, 'harm', `Accepts the late write, and overwrites ${cast.name(lateAfter)}’s data`);
      if (token === highest) return [];
      highest = token;
      return token === undefined ? [] : note(step, 'plain', `Remembers token ${token} as the highest`);
    });
  });
}

function refusalText({ run }: SequenceSource, { effects }: Step, token: number | undefined): string {
  const latest = shownToken(run.trace, effects.map(({ message }) => numberOf(message, 'latest')).find(Boolean));
  const isOlder = token !== undefined && latest !== undefined && token < latest;
  return isOlder
    ? `Token ${token} is older than ${latest}: refuses the write, and keeps the newer data`
    : 'Refuses the write';
}
