/** A trial as a sequence diagram that can be stepped through. */
import type { Sequence, SequenceRow } from '../../../pictures/sequence/sequence.ts';
import { queuePosition } from '../../../incidents/znode-paths.ts';
import { capitalize } from '../../../text/sentence.ts';
import { stepsPage } from '../../docs/steps-page.ts';
import type { Cluster } from '../serve.ts';
import type { CalledEvent, TrialEvent } from './journal.ts';
import type { TrialDetails } from './outcome.ts';
import { trialStory, type TrialStory } from './trial-story.ts';
import { captionsOf } from './trial-verdict.ts';
import type { Trial } from './trial.ts';

const server = 'ZooKeeper';

/** How many events an excerpt has before the harm and from it on, and how many faults and clients. */
export type ExcerptSize = Record<'before' | 'after' | 'faults' | 'clients', number>;

export const pageExcerpt: ExcerptSize = { before: 30, after: 6, faults: 10, clients: 5 };

/** An event's sentence, and its row in the diagram. */
export interface TrialStep {
  text: string;
  row: SequenceRow;
}

/** As much of a verdict as its pictures show. */
export type ShownVerdict = Pick<TrialDetails, 'claims'> & { why: string };

/** @returns an HTML page; undefined if no client connected. */
export function trialStepsPage(trial: Trial<Cluster>, verdict: ShownVerdict): string | undefined {
  const story = trialStory(trial);
  const { events, lock } = story;
  if (events.length === 0) return undefined;
  const shown = excerptOf(story, trial, pageExcerpt);
  const steps = shown.map((event) => stepOf(event, story, trial, events[0]!.atMs));
  const sequence = sequenceOf(
    steps,
    shown.map((event) => columnOf(event, trial)),
    story,
    events.length,
  );
  const title =
    lock === undefined
      ? 'Clients and faults'
      : `A ${story.harmful[0]?.type === 'called' ? 'request' : 'write'} without ${lock}`;
  return stepsPage(sequence, steps, title, captionsOf(verdict).join(' '));
}

export function columnOf({ session }: TrialEvent, { observer }: Trial<Cluster>): string {
  return session === undefined ? server : observer.nameOf(session);
}

export function withGuess(name: string, likelyName: string | undefined): string {
  return likelyName === undefined ? name : `${name} (probably ${likelyName})`;
}

/** @param columns that of each event. @param total how many events there were. */
export function sequenceOf(
  steps: readonly TrialStep[],
  columns: readonly string[],
  { lock, likelyName }: TrialStory,
  total: number,
): Sequence {
  const harm = steps.find(({ row }) => row.look === 'harm')?.row;
  const stranger = likelyName !== undefined && harm?.is === 'message' ? harm.from : undefined;
  const clients = [...new Set(columns)].filter((name) => name !== server && name !== stranger);
  const names = clients.toSpliced(Math.ceil(clients.length / 2), 0, server);
  // A client's new session stands beside its old one.
  if (stranger !== undefined) names.splice(names.indexOf(likelyName!) + 1, 0, stranger);
  const count = steps.length < total ? `${steps.length} of ${total} events. ` : '';
  return {
    columns: names.map((name) => ({ id: name, name: name === stranger ? withGuess(name, likelyName) : name })),
    rows: steps.map(({ row }) => row),
    periods: [],
    loops: [],
    omitted: `${count}Reads${lock === undefined ? '' : ', other paths'} and heartbeats are left out.`,
  };
}

/** What led up to the first harm, or else to the end. @param wanted further events to include. */
export function excerptOf(
  { events, harmful: [harm], overwritten }: TrialStory,
  trial: Trial<Cluster>,
  most: ExcerptSize,
  wanted: readonly (TrialEvent | undefined)[] = [],
): TrialEvent[] {
  const nameOf = (event: TrialEvent) => columnOf(event, trial);
  const at = harm ? events.indexOf(harm) : events.length;
  const before = events.slice(0, at).reverse();
  const faults = before.filter((event) => 'fault' in event).slice(0, most.faults);
  const turn = before.find((event) => harm && event.type === 'acquired' && nameOf(event) === nameOf(harm));
  const loss = before.find(({ type, session }) => type === 'expired' && session === turn?.session);
  const near = [...before.slice(0, most.before), ...events.slice(at, at + most.after)];
  const byImportance = [harm, overwritten, turn, loss, ...wanted, ...faults, ...near].filter(
    (event) => event !== undefined,
  );
  const names = [...new Set([server, ...byImportance.map(nameOf)])].slice(0, most.clients + 1);
  return events.filter((event) => byImportance.includes(event) && names.includes(nameOf(event)));
}

/** @param zeroMs the time that counts as zero. */
export function stepOf(event: TrialEvent, story: TrialStory, trial: Trial<Cluster>, zeroMs: number): TrialStep {
  const nameOf = (other: TrialEvent) => columnOf(other, trial);
  const { events, lock, harmful, overwritten } = story;
  const who = nameOf(event);
  const seq = events.indexOf(event);
  const place = { atMs: event.atMs - zeroMs, seqs: [seq, seq] satisfies SequenceRow['seqs'] };
  if ('fault' in event) {
    const begins = event.type === 'fault';
    const text = `${begins ? 'Fault' : 'The fault ends'}: ${event.fault}`;
    return { text: `${text}.`, row: { is: 'note', ...place, column: who, look: begins ? 'fault' : 'plain', text } };
  }
  const isHarm = harmful.some((write) => write === event);
  if (event.type === 'called') return callStep(event, who, isHarm, place);
  const action =
    event.type === 'connected' && trial.servers.length > 1 ? `connects to ${event.server}` : describe(event);
  const over = event === harmful[0] && overwritten ? `, over the write of ${nameOf(overwritten)}` : '';
  const fate = event === overwritten ? ` ${nameOf(harmful[0]!)} will overwrite this.` : '';
  const how = story.isBesideReader ? 'while a reader holds' : 'without';
  const label = isHarm ? `${action} ${how} ${lock}${over}` : action;
  const text = isHarm ? `Harm: ${who} ${label}.` : `${who} ${label}.${fate}`;
  if (!(event.type in requests))
    return { text, row: { is: 'note', ...place, column: who, look: 'plain', text: capitalize(label) } };
  const look = isHarm ? 'harm' : 'request';
  return { text, row: { is: 'message', ...place, from: who, to: server, isReply: false, look, text: label } };
}

function callStep(
  { method, path, lock, session }: CalledEvent,
  who: string,
  isHarm: boolean,
  place: Pick<SequenceRow, 'atMs' | 'seqs'>,
): TrialStep {
  const sends = `sends ${method} ${path}${isHarm ? ` without ${lock}` : ''}`;
  const text = session === undefined ? `nobody holds ${lock} when the service gets ${method} ${path}` : sends;
  return {
    text: `${isHarm ? 'Harm: ' : ''}${session === undefined ? '' : `${who} `}${text}.`,
    row: { is: 'note', ...place, column: who, look: isHarm ? 'harm' : 'plain', text: capitalize(text) },
  };
}

const requests = {
  connected: 'connects',
  closed: 'closes its session',
  create: 'creates',
  setData: 'writes',
  delete: 'deletes',
};
const actions = {
  ...requests,
  disconnected: 'is disconnected',
  expired: 'loses its session',
  refused: 'is told that its session expired',
  acquired: 'holds',
};
const attempts = { create: 'asks to create', setData: 'asks to write', delete: 'asks to delete' };

function describe(event: Exclude<TrialEvent, { fault: string } | { type: 'called' }>): string {
  if (!('path' in event)) return actions[event.type];
  const isAttempt = 'isSequential' in event;
  // A lock's znode is recognised by its sequence number, which a request doesn't have yet.
  const { kind, parent } = queuePosition(event.path + (isAttempt && event.isSequential ? '0'.repeat(10) : ''));
  if (kind !== 'entry' && event.type === 'create') return `${isAttempt ? 'asks' : 'queues'} for ${parent}`;
  if (kind !== 'entry' && event.type === 'delete') return `${isAttempt ? 'asks to leave' : 'leaves'} ${parent}`;
  return `${isAttempt ? attempts[event.type] : actions[event.type]} ${event.path}`;
}
