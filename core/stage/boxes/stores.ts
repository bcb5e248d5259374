/** What stores hold. */

import { shownToken } from '../../facts/fencing-numbers.ts';
import { stampText } from '../../text/stamp.ts';
import { stockChangesOf } from '../../facts/stock.ts';
import type { Step } from '../../facts/steps.ts';
import { writesOf } from '../../facts/writes.ts';
import type { StageEntry, StagePart, Status } from '../../frame/stage/stage.ts';
import { instantOf, setValue, type Track, valueAt } from '../../frame/stage/track.ts';
import { fieldOf, numberOf, textOf } from '../../trace/fields.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import type { Run } from '../run.ts';
import { toneAt } from './harmed.ts';
import type { Member } from './members.ts';
import { laneOf, spansOf } from './timeline.ts';
import { derived, setValueBetween, startingWith, totalOf, trackOf } from './tracks.ts';

type Content = Status & { note?: string };

const empty: Content = { text: 'empty', tone: 'done' };

/** The last write that a resource accepted, in the timeline's words where it has them, and its newest token or else its refusals. */
export function resourceParts(run: Run, { address, machine, input }: Member): StagePart[] {
  const isAlone = !address.includes('/');
  const writes = writesOf(run.trace, address).filter(({ isAnnouncement }) => !isAnnouncement);
  const accepted = writes.filter(({ isAccepted }) => isAccepted);
  const stored = isAlone ? (laneOf(run, address)?.spans.filter(({ look }) => look === 'ground') ?? []) : [];
  const spanAt = (atMs: number) =>
    stored.findLast(({ fromMs, toMs }) => fromMs <= Math.round(atMs) && Math.round(atMs) < toMs);
  // Several resources in one box are told apart by their names.
  const hasSiblings = Object.keys(run.actors).some(
    (other) => other !== address && participantOf(other) === participantOf(address),
  );
  const name = hasSiblings && machine === 'resource' ? { note: machineOf(address) } : {};
  const value = startingWith<Content>({ ...empty, text: spanAt(0)?.says ?? empty.text, ...name });
  for (const [index, write] of accepted.entries()) {
    // The timeline has only the last write of a millisecond.
    const span =
      Math.round(accepted[index + 1]?.atMs ?? Infinity) > Math.round(write.atMs) ? spanAt(write.atMs) : undefined;
    const isHarm = toneAt(run, write.step, 'done') === 'harm';
    const text = span?.says ?? `${run.nameOf(write.who)}’s ${isHarm ? 'old ' : ''}write`;
    const before = value.at(-1)![2];
    // A lost update leaves the value that was there.
    const was = !write.overwrites && (index > 0 || before.text !== empty.text) ? { note: `was ${before.text}` } : {};
    if (text !== before.text || isHarm !== (before.tone === 'harm'))
      setValue(value, write.step, { text, tone: isHarm ? 'harm' : 'done', ...was, ...name });
  }
  if (isAlone && fieldOf(input, 'checks') === true) return [{ is: 'value', value }, newestToken(run, address)];
  const refusals = writes.flatMap(({ isAccepted, step }) => (isAccepted ? [] : [step]));
  const refused: StagePart = { is: 'count', label: 'refused', tone: 'holds', count: totalOf(refusals, () => 1) };
  return [{ is: 'value', value }, ...(refusals.length > 0 ? [refused] : [])];
}

/** The variable `newest` of the resource's code, and the comparison that failed if the last write was refused. */
function newestToken({ trace }: Run, address: string): StagePart {
  const value = startingWith<Content>({ text: 'newest = 0', tone: 'done' });
  let newest = 0;
  for (const write of writesOf(trace, address)) {
    const token = shownToken(trace, write.token);
    if (write.isAccepted) newest = Math.max(newest, token ?? 0);
    const why = token === undefined ? 'no token' : `${token} < ${newest}`;
    const refusal = write.isAccepted ? {} : { note: `${why}: refused` };
    setValue(value, write.step, { text: `newest = ${newest}`, tone: 'done', ...refusal });
  }
  return { is: 'value', value };
}

/** @returns who has a grantor's lock or lease; null if nobody does. Empty if it never grants one. */
export function grantHoldersOf(steps: readonly Step[]): Track<string | null> {
  return trackOf(steps, ({ effects }) => {
    const last = effects.findLast(({ type }) => type === 'leased' || type === 'ended');
    if (!last) return undefined;
    return last.type === 'leased' ? participantOf(textOf(last, 'holder') ?? '') : null;
  });
}

export function grantorParts({ nameOf }: Run, { steps }: Member, noun: string): StagePart[] {
  const whose = (owner: string) => ({ text: `${owner}’s ${noun}`, short: `${owner}’s` });
  const free: Content = { ...whose('nobody'), tone: 'done' };
  const value = startingWith(free);
  const expiries = trackOf(steps, ({ effects }) => {
    const end = effects.find(({ type }) => type === 'ended');
    return end && (end['why'] === 'expired' ? participantOf(textOf(end, 'holder') ?? '') : null);
  });
  for (const [atMs, seq, holder] of grantHoldersOf(steps)) {
    const loser = valueAt(expiries, { atMs, seq });
    const note = loser && loser !== holder ? { note: `${nameOf(loser)}’s expired` } : {};
    setValue(value, { atMs, seq }, holder === null ? free : { ...whose(nameOf(holder)), tone: 'holds', ...note });
  }
  return [{ is: 'value', value }];
}

/** For a machine that reports its content with an effect. The timeline's words come first. */
export function contentParts(run: Run, member: Member): StagePart[] {
  return [{ is: 'value', value: contentOf(run, member) }];
}

function contentOf(run: Run, { address, input, steps }: Member): Track<Content> {
  const delivered = numberOf(input, 'delivered');
  const first = delivered === undefined ? empty : { ...empty, text: `${delivered} left` };
  const reported = trackOf(steps, reportedContent, first);
  const spans = spansOf(run, laneOf(run, participantOf(address)), steps);
  return derived([reported, spans], (now): Content | undefined => {
    const span = valueAt(spans, now);
    return span?.look === 'ground' && span.says ? { text: span.says, tone: span.tone } : valueAt(reported, now);
  });
}

/** The count beside what is really on the shelf, and each request that has reached the stock. */
export function stockParts(run: Run, member: Member): StagePart[] {
  const delivered = numberOf(member.input, 'delivered')!;
  const changes = stockChangesOf(member.steps, delivered);
  const shelf = startingWith({ counted: delivered, real: delivered });
  for (const { step, count, real } of changes) setValue(shelf, step, { counted: count, real });
  const entries = changes.map(({ step, by, isSurplus }): StageEntry => {
    const text = by === 0 ? 'no change' : by > 0 ? `+${by}` : `−${-by}`;
    const status = trackOf([step], (): Status => ({ text, tone: isSurplus ? 'waits' : 'done' }));
    return { from: instantOf(step), label: `${step.event.type}(${textOf(step.event, 'order')})`, status };
  });
  return [
    { is: 'value', value: contentOf(run, member), shelf },
    { is: 'entries', entries },
  ];
}

/** The stored value, with its stamp or version, or with the comparison that decided the latest write. */
export function stampedParts(run: Run, member: Member): StagePart[] {
  const clock = textOf(member.input, 'clock');
  let stored = '0';
  const notes = trackOf(member.steps, ({ event, effects: [outcome] }) => {
    const replaces = numberOf(event, 'replaces');
    const stamp = clock === undefined ? String(replaces) : stampText(clock, event['stamp']);
    if (outcome?.type === 'refused') return `${stamp} ≠ ${stored}: refused`;
    if (outcome?.type === 'dropped') return `${stamp} ${stamp === stored ? '=' : '<'} ${stored}`;
    if (outcome?.type !== 'kept') return undefined;
    const beaten = stored;
    stored = replaces === undefined ? stamp : String(replaces + 1);
    if (clock === 'lamport' && beaten !== '0') return `${stored} > ${beaten}`;
    return `${clock === undefined ? 'version' : 'stamp'} ${stored}`;
  });
  const content = contentOf(run, member);
  const value = derived([content, notes], (now) => {
    const [shown, note] = [valueAt(content, now), valueAt(notes, now)];
    return shown && note !== undefined ? { ...shown, note } : shown;
  });
  return [{ is: 'value', value }];
}

function reportedContent({ effects }: Step): Content | undefined {
  const report = effects.findLast(({ type }) => type === 'has' || type === 'kept');
  if (!report) return undefined;
  const { count, stored, value } = report;
  if (typeof count === 'number') return { text: `${count} left`, tone: 'done' };
  if (Array.isArray(stored)) return { text: stored.join(', '), tone: 'done' };
  return { text: `has ${typeof value === 'string' ? value : JSON.stringify(value ?? null)}`, tone: 'done' };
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
export function keyParts({ endMs }: Run, { steps }: Member): StagePart[] {
  const requests = new Map<unknown, unknown>();
  const changes = new Map<string, { step: Step; content: Content; untilMs: number }[]>();
  for (const step of steps) {
    if (step.event.type === 'consult') requests.set(step.event['id'], step.event['request']);
    for (const effect of step.effects) {
      const { message } = effect;
      const [id, result] = [fieldOf(message, 'call') ?? effect['id'], fieldOf(message ?? effect, 'result')];
      const request = requests.get(id);
      const key = textOf(request, 'key');
      if (result === undefined || key === undefined) continue;
      if (!changes.has(key)) changes.set(key, []);
      const content = contentAfter(request, result);
      const untilMs = numberOf(result, 'untilMs') ?? step.atMs + (numberOf(request, 'forMs') ?? Infinity);
      if (content) changes.get(key)!.push({ step, content, untilMs });
    }
  }
  return [...changes].slice(0, mostKeys).map(([note, own]): StagePart => {
    const value = startingWith({ ...absent, note });
    for (const [index, { step, content, untilMs }] of own.entries()) {
      setValue(value, step, { ...content, note });
      if (untilMs < (own[index + 1]?.step.atMs ?? endMs)) setValueBetween(value, step, untilMs, { ...absent, note });
    }
    return { is: 'value', value };
  });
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
