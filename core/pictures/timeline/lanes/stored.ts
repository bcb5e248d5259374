import { termsIn } from '../../../analysis/facts/holdings.ts';
import { sentMs } from '../../../analysis/facts/steps.ts';
import { isLate, writesOf, type ResourceWrite, checksTokens } from '../../../analysis/facts/writes.ts';
import { fencingNumbersOf } from '../../../analysis/facts/fencing-numbers.ts';
import { textOf } from '../../../trace/fields.ts';
import type { Arrow, Span } from '../timeline.ts';
import { arrowsOf } from './messages.ts';
import type { LaneOf, RunView } from '../run-view.ts';
import { ground, inTurn, type LookChange, blank } from '../spans.ts';

/**
 * The content of the resource behind a lock, and the writes that it received. Late writes and lost updates are harm.
 *
 * @param id of the lane.
 * @param what is written: `numbers`.
 */
export function stored(id: string, name: string, what: string): LaneOf {
  return (run) => {
    const writes = writesOf(run.trace);
    const contents = writes
      .filter(({ isAccepted }) => isAccepted)
      .map(({ atMs, who, lateAfter, overwrites }): LookChange => {
        const whose = `${run.nameOf(who)}’s`;
        const isOld = lateAfter !== undefined || overwrites !== undefined;
        return {
          atMs,
          ...ground(isOld ? 'harm' : 'done', `${whose} ${isOld ? 'old ' : ''}${what}`, whose),
          ...(isOld && { means: 'overwritten with old data' }),
        };
      });
    const numbers = fencingNumbersOf(run.trace);
    let newest = 0;
    const arrows = writes.map((write): Arrow => {
      const number = numbers.of(write.token);
      const arrow = writeArrow(run, id, write, number, newest);
      if (write.isAccepted) newest = Math.max(newest, number ?? 0);
      if (write.lateAfter !== undefined) return { ...arrow, tone: 'harm', label: 'late write' };
      return write.overwrites ? { ...arrow, tone: 'harm', label: 'lost update' } : arrow;
    });
    const lost = arrowsOf(run, 'resource', ({ sent, arrivedMs }) => {
      return sent.to === 'resource' && arrivedMs === null ? { to: id, says: 'write' } : undefined;
    });
    const spans = [...inTurn([{ atMs: 0, ...ground('done', 'empty') }, ...contents]), ...refusalsOf(arrows)];
    return { id, name, spans, arrows: [...arrows, ...lost] };
  };
}

/** A refusal changes nothing in the lane, except for its caption. */
function refusalsOf(arrows: readonly Arrow[]): Span[] {
  return arrows
    .filter(({ refused }) => refused)
    .map(({ arrivedMs, label = '' }) => ({ fromMs: arrivedMs!, toMs: Infinity, ...blank, says: label }));
}

/** A write, with the number that it carries. @param newest the greatest number so far. */
function writeArrow(run: RunView, to: string, write: ResourceWrite, number: number | undefined, newest: number): Arrow {
  const label = number ? `${number} < ${newest}: refused` : 'refused';
  return {
    from: write.who,
    to,
    sentMs: sentMs(run.trace, write.step),
    arrivedMs: write.atMs,
    tone: 'calls',
    says: 'writes',
    number,
    ...(!write.isAccepted && { refused: true, label, short: 'refused' }),
  };
}

/**
 * Whose orders a resource follows, with the orders that change that or are refused. Obeying a leader that has been
 * replaced is harm.
 *
 * @param id the address of a resource: `shop`.
 * @param what the leader decides, `prices`, or each order's value, by its id or sender: `{ 'ana#1': '$10', bo: '$12' }`.
 * @param repeatsAfterMs an order that changes nothing is drawn too, if it comes this long after the last one drawn.
 */
export function obeys(
  id: string,
  name: string,
  what: string | Record<string, string>,
  repeatsAfterMs = Infinity,
): LaneOf {
  return (run) => {
    const terms = termsIn(run.trace);
    const checks = checksTokens(run.trace, id);
    const followed: LookChange[] = [];
    const arrows: Arrow[] = [];
    let [latest, obeyed] = [0, ''];
    for (const write of writesOf(run.trace, id)) {
      const { atMs, who, token, isAccepted, isAnnouncement } = write;
      // A zxid is too long to read, so terms are numbered 1, 2, 3.
      const number = checks ? terms.findIndex(({ epoch }) => epoch === (token ?? null)) + 1 : undefined;
      const tone = terms.findLast((term) => term.atMs <= atMs)?.who === who ? 'done' : 'harm';
      latest = Math.max(latest, number ?? 0);
      // The first leader's announcement isn't drawn: it replaces no other leader.
      if (isAnnouncement && number === 1) continue;
      const whose = `${run.nameOf(who)}’s`;
      const value = typeof what === 'string' ? what : (what[textOf(write.step.event, 'write') ?? who] ?? what[who]);
      const label = `${whose} ${value}`;
      const isRepeat = isAccepted && label === obeyed && followed.at(-1)?.tone === tone;
      if (isRepeat && atMs - arrows.at(-1)!.sentMs < repeatsAfterMs) continue;
      const arrow = writeArrow(run, id, write, number, latest);
      // Until there is a second leader, there is nothing to compare a number with.
      if (atMs < (terms[1]?.atMs ?? 0)) delete arrow.number;
      if (isAccepted && tone === 'harm') Object.assign(arrow, { tone, says: 'the old leader still writes' });
      if (isAccepted && isAnnouncement) arrow.label = `tells ${name[0]!.toLowerCase()}${name.slice(1)}`;
      arrows.push(arrow);
      if (!isAccepted || isAnnouncement || isRepeat) continue;
      obeyed = label;
      const byOldLeader = isLate(write) ? `overwritten by ${run.nameOf(who)}` : 'written by the old leader';
      followed.push({
        atMs,
        ...ground(tone, label, typeof what === 'string' ? whose : value),
        means: tone === 'harm' ? byOldLeader : 'written by the real leader',
      });
    }
    return { id, name, spans: [...inTurn(followed), ...refusalsOf(arrows)], arrows };
  };
}
