/** What core/authoring/sandbox/design-wraps.ts makes a design call, besides the markers of every program. */

import { volatileFields, type DesignScope } from '../../machines/program/design-protocol.ts';
import { didYouMean } from '../../text/did-you-mean.ts';
import { intended } from '../errors.ts';
import { markers } from '../markers.ts';
import { declareAccessors, withAccessors } from './accessors.ts';
import { noteLeftSide, noteRightSide } from './comparisons.ts';
import { noteVariable } from './constants.ts';
import { enterStatement } from './inspect.ts';
import { idOf, notAwaited, packGraph, packedPromises } from './pack.ts';
import { ownParticipant } from './participant.ts';
import { running } from './process.ts';
import { keepUntimedTask, reportTask } from './tasks.ts';

/** @returns the fields that exist, if `owner` is the running participant or its memory, and lacks this one. */
function ownFieldsWithout(owner: unknown, name: string): string[] | undefined {
  const own = running().stage === 'running' ? ownParticipant() : undefined;
  if (!own || typeof owner !== 'object' || owner === null) return undefined;
  if (owner === own.handle) return own.knows(name) ? undefined : own.fields.names();
  return owner === own.fields.peek(volatileFields.memory) && !(name in owner) ? Object.keys(owner) : undefined;
}

function noSuchField(name: string, meant: string | undefined): TypeError {
  const remedy =
    meant === undefined
      ? `declare it with its first value: { ${name}: … }`
      : `did you mean "${meant}"? If not, declare it`;
  return new TypeError(`${ownParticipant()!.column.name} has no field "${name}"; ${remedy}`);
}

function discard<T>(value: T): T {
  if (Array.isArray(value) && value[0] instanceof Promise) value.forEach(discard);
  if (!(value instanceof Promise)) return value;
  const { calls, sleeps } = running().turn;
  if (sleeps.has(value)) throw new TypeError('Without await, sleep() has no effect. Write await sleep(…)');
  const call = calls.get(value);
  if (call) call.isEvent = true;
  else void keepUntimedTask('open', value);
  return markers.discard(value);
}

/** Whether a field of the running participant holds it, or has done so. */
function isStored(promise: Promise<unknown>): boolean {
  const fields = ownParticipant()?.fields;
  if (fields && !packedPromises().has(promise))
    packGraph([...fields.names(), volatileFields.memory].map((name) => fields.peek(name)));
  return packedPromises().has(promise);
}

export const designMarkers = {
  ...markers,
  line: enterStatement,
  discard,
  discarding(callback: unknown): unknown {
    if (typeof callback !== 'function') return callback;
    return markers.discarding(function (this: unknown, ...given: unknown[]): void {
      discard(callback.apply(this, given));
    });
  },
  intended,
  variable: noteVariable,
  declareAccessors,
  withAccessors,
  left: noteLeftSide,
  right: noteRightSide,
  scope: (): DesignScope => running().scope,
  suspend(line: number): DesignScope {
    reportTask(line);
    return running().scope;
  },
  enter<T>(scope: DesignScope, value: T): T {
    running().scope = scope;
    return value;
  },
  /** A stored promise may well be tested, as when callers share one request. A fresh one lacks its `await`. */
  tested<T>(value: T, isNewResult: boolean): T {
    if (value instanceof Promise && (isNewResult || running().turn.calls.has(value)) && !isStored(value))
      throw new TypeError(notAwaited);
    return value;
  },
  unassigned<T>(owner: T, name: string, mayBeComputed: boolean): T {
    const { stage, reading, line } = running();
    if (owner instanceof Promise && !(name in owner)) throw new TypeError(notAwaited);
    const known = mayBeComputed ? undefined : ownFieldsWithout(owner, name);
    if (known) throw noSuchField(name, didYouMean(name, known));
    if (stage === 'judging' && owner !== undefined && owner !== null && !idOf(owner) && !(name in Object(owner)))
      reading.missing.push({ name, isKey: false, line, known: propertiesOf(owner) });
    return owner;
  },
  unread<T>(owner: T, name: string): T {
    const meant = didYouMean(name, ownFieldsWithout(owner, name) ?? []);
    if (meant !== undefined) throw noSuchField(name, meant);
    return owner;
  },
};

function propertiesOf(value: unknown): string[] {
  if (value instanceof Map || value instanceof Set) return ['size'];
  return Array.isArray(value) || typeof value === 'string' ? ['length'] : Object.keys(value as object).slice(0, 20);
}
