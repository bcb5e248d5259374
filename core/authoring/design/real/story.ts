/** What each participant does in a run, without times. Two runs of a design are compared by this. */

import {
  lockMethods,
  narrator,
  type DesignMark,
  type DesignPlan,
  type ParticipantEffect,
} from '../../../machines/program/design-protocol.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { TraceRecord } from '../../../trace/record.ts';
import { codeEffects } from '../code-effects.ts';
import { nameOf } from '../findings.ts';

export interface StoryEvent {
  who: string;
  atMs: number;
  /** Follows the participant's name: `sends “read” to Ledger`. */
  text: string;
  /** A fault, news from ZooKeeper, or a note. */
  isKey: boolean;
}

const processChanges: Readonly<Record<string, string>> = {
  'kill begins': 'crashes',
  'kill ends': 'restarts',
  'pause begins': 'freezes',
  'pause ends': 'wakes up',
};

export function storyEventsIn(plan: DesignPlan, record: TraceRecord): StoryEvent[] {
  const who = participantOf(record.actor);
  if (who === narrator) return [];
  const { atMs } = record;
  const change = record.kind === 'fault' && processChanges[`${record.fault.type} ${record.change}`];
  if (change) return [{ who, atMs, text: change, isKey: true }];
  return codeEffects(record).flatMap((effect) => {
    const text = describeEffect(plan, effect);
    return text === undefined ? [] : { who, atMs, text, isKey: effect.type === 'marked' && isKey(effect.mark) };
  });
}

/** Tokens, ids and times differ in every real run. */
export const withoutNumbers = (text: string): string =>
  text.replace(/“.*”/s, (quoted) => quoted.replace(/0x[\da-f]+|[\da-f]{8,}|\d+(\.\d+)?/g, '…'));

function isKey(mark: DesignMark): boolean {
  if (mark.is !== 'zk') return mark.is !== 'sleeps';
  return mark.step === 'reply' ? lockMethods.includes(mark.method) : mark.step !== 'request';
}

function describeEffect(plan: DesignPlan, effect: ParticipantEffect): string | undefined {
  if (effect.type === 'post')
    return `sends “${effect.message.label || 'done'}” to ${nameOf(plan, participantOf(effect.to))}`;
  if (effect.type !== 'marked') return undefined;
  const { mark } = effect;
  switch (mark.is) {
    case 'zk':
      return mark.step === 'request' ? `calls “${mark.text}”` : `gets “${mark.text || 'done'}”`;
    case 'note':
      return `notes “${mark.text}”`;
    case 'status':
      return mark.text ? `notes “${mark.text}”` : 'clears its status';
    case 'sleeps':
      return 'starts to sleep';
    case 'timedOut':
      return 'times out';
    default:
      return undefined;
  }
}
