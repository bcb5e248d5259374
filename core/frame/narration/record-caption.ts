import type { RecordOf, TraceRecord } from '../../trace/record.ts';
import { isHandshake, operationOf, textOf } from '../../trace/fields.ts';
import { machineOf, participantOf } from '../../trace/participant-of.ts';
import { faultWords } from './world-events.ts';
import { spaced, wordsFor, type Words } from '../reading/words.ts';
import { delayOf, eventWord, leavesOf } from '../views/statechart.ts';
import { shortName } from '../views/znode-tree.ts';

/** A sentence about a record, with the placeholders `{who}` and `{other}` for names. */
export interface RecordCaption {
  caption: string;
  /** The other actor it mentions; empty if there is none. */
  other: string;
}

export function captionRecord(record: TraceRecord, words: Words, owners: ReadonlyMap<string, string>): RecordCaption {
  const owner = (session: string) => owners.get(session) ?? 'some-client';
  switch (record.kind) {
    case 'step':
      return { caption: stepCaption(record, words), other: '' };
    case 'send':
      return { caption: sendCaption(record), other: participantOf(record.to) };
    case 'arrive':
      return { caption: '{who} hears from {other}.', other: participantOf(record.from) };
    case 'lost':
      return {
        caption: `The message to {who} is ${record.why === 'loss' ? 'lost' : 'lost with its connection'}.`,
        other: '',
      };
    case 'znode':
      return {
        caption: `{who} ${znodeWords[record.change]} ${shortName(record.path.slice(record.path.lastIndexOf('/') + 1))}.`,
        other: '',
      };
    case 'session':
      return { caption: `{who} ${sessionWords[record.change]} {other}.`, other: owner(record.session) };
    case 'watch':
      return {
        caption: `{who} ${record.change === 'set' ? 'notes' : 'fires'} a watch of {other}.`,
        other: owner(record.session),
      };
    case 'ensemble':
      return { caption: `{who}: ${spaced(record.change)}.`, other: record.server ?? '' };
    case 'fault':
      return { caption: `${faultWords(record)}.`, other: '' };
    case 'end':
      return { caption: 'The run is over.', other: '' };
  }
}

const znodeWords = { created: 'creates', changed: 'changes', deleted: 'deletes' };
const sessionWords: Record<RecordOf<'session'>['change'], string> = {
  opened: 'opens a session for',
  touched: 'hears from the session of',
  resumed: 'resumes the session of',
  renewed: 'resets the session timeout of',
  closed: 'closes the session of',
  expired: 'expires the session of',
  refused: 'refuses a session to',
};

function stepCaption({ actor, event, from, to }: RecordOf<'step'>, words: Words): string {
  // The `caller` machine is the participant's own code, so it goes by the participant's name.
  const subject = actor.includes('/') && machineOf(actor) !== 'caller' ? `{who}’s ${machineOf(actor)}` : '{who}';
  const word = eventWord(event.type);
  if (from === null || word === '') return `${subject} begins.`;
  const wait = delayOf(event.type);
  const trigger = event.type === 'start' ? 'starts' : `gets “${word}”`;
  const what = wait === undefined ? trigger : `goes on after its ${spaced(wait)}`;
  const [before, now] = [from, to].map((state) => wordsFor(words, actor, state).word);
  return before === now ? `${subject} ${what}.` : `${subject} ${what}, and now ${now}.`;
}

function sendCaption({ message }: RecordOf<'send'>): string {
  const operation = operationOf(message);
  if (isHandshake(message))
    return message.type === 'connect'
      ? '{who} asks {other} for a connection.'
      : '{who} accepts the connection of {other}.';
  if (message.type === 'refused' && message['of'] === 'connect') return '{who} refuses {other} a connection.';
  if (message.type === 'notification') return `{who} notifies {other}: ${textOf(message, 'event') ?? 'a watch fired'}.`;
  if (message.type === 'reply') return `{who} answers {other}: ${textOf(message, 'error') ?? operation}.`;
  return `{who} sends {other}: ${operation}.`;
}

/** Whether a record gets a line in a causal chain: state changes, sent messages and external events do. */
export function isNarrated(record: TraceRecord): boolean {
  switch (record.kind) {
    case 'step':
      return record.from !== null && leavesOf(record.to).some((leaf) => !leavesOf(record.from).includes(leaf));
    case 'session':
      return record.change !== 'touched';
    case 'watch':
      return record.change === 'fired';
    case 'arrive':
    case 'end':
      return false;
    default:
      return true;
  }
}
