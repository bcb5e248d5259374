/** What an author adds to the diagram, or hides in it. */

import { designOptions } from '../../machines/program/design-options.ts';
import {
  volatileFields,
  type DesignMark,
  type DesignScope,
  type DesignTone,
} from '../../machines/program/design-protocol.ts';
import { parseInstant, validCallback, validOptions, withMembers } from './arguments.ts';
import { labelOf } from './labels.ts';
import { ownParticipant } from './participant.ts';
import {
  assertDeclaring,
  assertParticipant,
  assertRunning,
  inScope,
  mark,
  running,
  type AuthorFunction,
} from './process.ts';

function inTones(name: string, inTone: (tone: DesignTone) => AuthorFunction): AuthorFunction {
  return withMembers(name, inTone('plain'), { good: inTone('good'), bad: inTone('bad') });
}

function onlyText(name: string, given: unknown[]): string {
  if (given.length !== 1) throw new TypeError(`${name}() takes only its text: ${name}('Saves the order')`);
  return labelOf(given[0]);
}

/** At the top level, it happens at time 0. */
function annotate(what: DesignMark): void {
  const { stage, opening, line } = running();
  if (stage === 'declaring') opening.push({ mark: what, line });
  else mark(what);
}

const note = inTones(
  'note',
  (tone) =>
    (...given) =>
      annotate({ is: 'note', text: onlyText('note', given), tone }),
);

const status = inTones('status', (tone) => (...given) => {
  assertParticipant('status()');
  const { fields } = ownParticipant()!;
  const text = given[0] ? onlyText('status', given) : '';
  if (text !== (fields.peek(volatileFields.status) ?? '')) mark({ is: 'status', text, tone });
  if (text) fields.set(volatileFields.status, text);
  else fields.delete(volatileFields.status);
});

function phase(...given: unknown[]): void {
  annotate({ is: 'phase', text: onlyText('phase', given) });
}

function caption(...given: unknown[]): void {
  const { stage, plan } = running();
  const text = onlyText('caption', given);
  if (stage === 'declaring') plan.captions.push(text);
  else mark({ is: 'caption', text });
}

function within(name: string, change: DesignScope, work: unknown): unknown {
  assertRunning(`${name}()`);
  return inScope({ ...running().scope, ...change }, validCallback(work, `await ${name}(() => api.get())`));
}

const highlight = inTones('highlight', (tone) => (work) => within('highlight', { highlight: tone }, work));

function quiet(...given: unknown[]): unknown {
  if (given.length > 1 && given[0]) mark({ is: 'summary', text: labelOf(given[0]) });
  return within('quiet', { isQuiet: true }, given.at(-1));
}

function show(...given: unknown[]): void {
  assertDeclaring('show');
  const shown = running().plan.show;
  if (typeof given.at(-1) === 'object')
    shown.times = validOptions('show', given.pop(), designOptions.show).times !== false;
  if (given.length > 1) shown.fromMs = parseInstant(given.shift());
  if (given.length > 0 && given[0] !== Infinity) shown.toMs = parseInstant(given[0]);
  if ((shown.fromMs ?? 0) >= (shown.toMs ?? Infinity))
    throw new TypeError("The period must end after it begins: show('2s', '10s')");
}

export const annotations = { note, status, phase, caption, highlight, quiet, show };
