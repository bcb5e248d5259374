import type { Family } from './participants.ts';
import type { ScriptEvent, Counter } from '../parse/events.ts';
import { serviceOf } from '../parse/services.ts';
import type { Setup } from './setup.ts';
import type { Diagnostic, Script } from '../parse/script.ts';

/** Who can do or have it; whatever is not here can happen anywhere. */
const of: Partial<Record<ScriptEvent['does'] | Counter['id'], readonly Family[]>> = {
  hold: ['take'],
  deadlock: ['take'],
  holder: ['take'],
  leader: ['stand'],
  job: ['take'],
  worker: ['take'],
  failedCall: ['call'],
  letGo: ['take'],
  done: ['take'],
  refuse: ['take', 'stand'],
  falseHolder: ['take'],
  strayWrite: ['take'],
  lead: ['stand'],
  lose: ['take', 'stand'],
  falseLeader: ['stand'],
  write: ['take', 'stand'],
  lateWrite: ['take', 'stand'],
  lostUpdate: ['take'],
  refusedWrite: ['take', 'stand'],
  findable: ['register'],
  missing: ['register'],
  expire: ['take', 'stand', 'register'],
  open: ['call'],
  close: ['call'],
  refusedCall: ['call'],
  call: ['call', 'pay'],
  charge: ['pay'],
  succeed: ['pay', 'call'],
  giveUp: ['take', 'pay', 'call'],
};

const beginnings: Readonly<Record<Family, string>> = {
  take: 'ana takes /lock',
  stand: 'ana and bo stand for leader',
  register: 'ana registers /services/ana',
  call: 'web calls payments',
  pay: 'shop pays the bank',
};

/** Says what kind of text has room for something that this one hasn't. */
export const needs = (family: Family) => `That needs a text that begins like “${beginnings[family]}”`;

/** What can't happen without a lock. */
const ofLocks = ['hold', 'letGo', 'lose', 'falseHolder'];

/** What is expected, waited for or set where it can't be: a claim that nothing could break says nothing. */
export function unanswerable(
  { faults: strikes, expects, settings, lines }: Script,
  setup: Setup,
  family: Family,
): Diagnostic[] {
  const why = (what: ScriptEvent['does'] | Counter['id']): string | undefined => {
    if (/write|refuse$/i.test(what) && of[what]!.includes(family) && !setup.written)
      return 'Nobody writes anything here: add “write the report” to what they do';
    if ((what === 'lateWrite' || what === 'strayWrite') && setup.isGuarded === false)
      return 'Nobody writes late or without the lock here: there is no lock that all take who write';
    if (what === 'lostUpdate' && !setup.isRead)
      return `An update is lost by somebody who read before: add “read the ${setup.written?.name ?? 'report'}” to what they do, or expect a late write`;
    if (setup.paths?.length === 0 && [...ofLocks, 'deadlock'].includes(what)) return 'There is no lock here';
    return of[what]!.includes(family) ? undefined : needs(of[what]![0]!);
  };
  const wrong = (line: number, what: ScriptEvent['does'] | Counter['id']): Diagnostic[] => {
    const message = why(what);
    return message === undefined ? [] : [{ line, message }];
  };
  const hasSessions = Object.keys(setup.actors).some((address) => address.endsWith('/session'));
  return [
    ...strikes.flatMap(({ line, when }) => ('after' in when ? wrong(line, when.after.does) : [])),
    ...expects.flatMap(({ line, claim }) => [
      ...wrong(line, 'counter' in claim ? claim.counter.id : claim.event.does),
      ...(claim.bound && 'after' in claim.bound.than ? wrong(line, claim.bound.than.after.does) : []),
    ]),
    ...(hasSessions || settings.sessionTimeoutMs === undefined
      ? []
      : [{ line: lines.sessionTimeoutMs!, message: 'Nobody has a session here' }]),
    ...(hasSessions || settings.servers === undefined
      ? []
      : [{ line: lines.servers!, message: 'Nobody asks ZooKeeper here' }]),
    ...(hasSessions || settings.client === undefined || serviceOf(settings)
      ? []
      : [{ line: lines.client!, message: 'Nobody is a client of ZooKeeper here' }]),
  ];
}
