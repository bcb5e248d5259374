/** Whose session ended, and whether a service can still be found. */

import { registeredInVain } from '../../../core/check/found-in-the-end.ts';
import { harmAt, neverHappens } from '../../../core/check/harm.ts';
import { faultRecordsOf } from '../../../core/facts/faults.ts';
import { stepsInto } from '../../../core/facts/steps.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { at, inWords, no, topic, who, recordOf } from './note.ts';
import { expiriesOf } from '../../../core/facts/sessions.ts';
import type { OutcomeReader } from './outcome.ts';

/** By ZooKeeper's records if the trace has them, and otherwise by what the clients were told. */
function expiriesIn(trace: Trace): { name: string; atMs: number }[] {
  const ended = expiriesOf(trace).map(({ who: actor, record }) => ({ actor, atMs: record.atMs }));
  const all = ended.length > 0 ? ended : stepsInto(trace, 'session', 'expired');
  return all.map(({ actor, atMs }) => ({ name: who(actor), atMs }));
}

export const expiredSessions: OutcomeReader = (trace) => {
  const note = topic('expired', 'Session expired');
  const expiries = expiriesIn(trace);
  const [first] = expiries;
  const isHidden =
    trace.header.vantage === 'client' && faultRecordsOf(trace).some(({ fault }) => fault.type === 'kill');
  if (!first && isHidden) return [note('open', 'can’t tell: a killed client is never told')];
  if (!first) return [no(trace, note, 'No session expires.')];
  const whose = [...new Set(expiries.map(({ name }) => `${name}’s`))];
  const when = `${expiries.length > 1 ? 'first ' : ''}${at(first.atMs)}`;
  const heading = `${inWords(whose)} ${whose.length > 1 ? 'sessions expire' : 'session expires'}, ${when}.`;
  return [note('open', `${inWords(whose)}, ${when}`, heading, first.atMs)];
};

export const lostConnections: OutcomeReader = (trace) => {
  const note = topic('disconnected', 'Connection lost');
  const lost = stepsInto(trace, 'session', 'suspended');
  const [first] = lost;
  if (!first) return [no(trace, note)];
  const names = inWords([...new Set(lost.map(({ actor }) => who(actor)))]);
  return [note('plain', `${names}, ${lost.length > 1 ? 'first ' : ''}${at(first.atMs)}`, undefined, first.atMs)];
};

export const stillListed: OutcomeReader = (trace, { goal }) => {
  const note = topic('found', 'Clients find Ana in the end');
  if (goal.verdict === 'holds') return [note('well', 'yes', 'Clients find Ana in the end.')];
  if (goal.verdict === 'unknown') return [note('open', 'unknown', 'The run doesn’t show whether clients find Ana.')];
  const deletion = recordOf(trace, goal);
  if (!deletion) return [note.harm([neverHappens(trace, 'ana', 'nobody ever finds Ana.')], 'no, she was never listed')];
  const { atMs } = deletion;
  const harm = harmAt(deletion, 'unlisted', 'nobody can find Ana now.', { victim: 'ana' });
  const isUnaware = registeredInVain(trace).verdict === 'holds';
  const heading = isUnaware
    ? ['Ana is running', `but nobody finds her after ${formatDuration(atMs)}.`]
    : [`Ana drops off the list ${at(atMs)}`, 'for good.'];
  return [note.harm([harm], `no, her entry is deleted ${at(atMs)}`, heading)];
};
