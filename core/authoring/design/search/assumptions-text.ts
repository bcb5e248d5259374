/** What a search took for granted, in words. */

import { faultNames, type FaultAssumption, type FaultName } from '../../../machines/program/assumptions.ts';
import { lockMethods, type DesignPlan } from '../../../machines/program/design-protocol.ts';
import { formatFirst, formatList } from '../../../text/sentence.ts';
import { lockCaveat } from '../lock-services.ts';
import type { CaseSubject } from './case-subject.ts';
import { exactDuration, nameIn } from './heading.ts';

interface AssumptionWords {
  never: string;
  always: string;
  /** Followed by a time, which is a total. */
  limited?: string;
  only?: (names: string) => string;
}

const words: Record<FaultName, AssumptionWords> = {
  startAt: {
    never: 'no start moves',
    always: 'any start can move',
    limited: 'starts move by at most',
    only: (names) => `only ${names} can start at another time`,
  },
  delay: {
    never: 'no message is late',
    always: 'any message can be late',
    limited: 'messages are late by at most',
    only: (names) => `only messages to ${names} can be late`,
  },
  drop: {
    never: 'no message is lost',
    always: 'any message can be lost',
    only: (names) => `only messages to ${names} can be lost`,
  },
  fail: {
    never: 'no call fails',
    always: 'any call can fail',
    only: (names) => `only messages to ${names} can fail`,
  },
  duplicate: {
    never: 'no message is duplicated',
    always: 'any request can be duplicated',
    limited: 'duplicates are late by at most',
    only: (names) => `only requests to ${names} can be duplicated`,
  },
  pause: {
    never: 'nobody freezes',
    always: 'anybody can freeze',
    limited: 'freezes last at most',
    only: (names) => `only ${names} can freeze`,
  },
  partition: {
    never: 'nobody is cut off',
    always: 'anybody can be cut off',
    limited: 'partitions last at most',
    only: (names) => `only ${names} can be cut off`,
  },
  kill: {
    never: 'nobody crashes',
    always: 'anybody can crash',
    limited: 'crashes last at most',
    only: (names) => `only ${names} can crash`,
  },
  skew: {
    never: 'all clocks agree',
    always: 'any clock can be wrong',
    limited: 'clocks are off by at most',
    only: (names) => `only the clock of ${names} can be wrong`,
  },
  seed: { never: 'random numbers never vary', always: 'random numbers vary' },
};

function describeAssumption(plan: DesignPlan, name: FaultName, { who, maxMs, isForGood }: FaultAssumption): string {
  const { never, always, limited, only } = words[name];
  if (who) return who.length === 0 ? never : only!(who.map((id) => nameIn(plan, id)).join(' or '));
  if (maxMs !== undefined) return `${limited} ${exactDuration(maxMs)} in all`;
  const hasZooKeeper = plan.sessionMs !== undefined;
  if (name === 'duplicate' && hasZooKeeper) return `${always} unless it is to ZooKeeper`;
  if (name !== 'kill' || !isForGood) return always;
  return `anybody ${hasZooKeeper ? 'but ZooKeeper ' : ''}can crash for good`;
}

/** @returns `The design assumes that no call fails.`, or one such sentence for each case if they differ. */
export function describeStated(cases: readonly { title: string | undefined; plan: DesignPlan }[]): string[] {
  const lists = cases.map(({ plan, plan: { assumed = {} } }) =>
    formatList(faultNames.flatMap((name) => (assumed[name] ? describeAssumption(plan, name, assumed[name]) : []))),
  );
  if (new Set(lists).size === 1) return lists[0] ? [`The design assumes that ${lists[0]}.`] : [];
  return lists.flatMap((list, index) => (list ? `“${cases[index]!.title}” assumes that ${list}.` : []));
}

/** What holds for every search, unless the design says otherwise. */
export function describeImplied(subjects: readonly CaseSubject[]): string {
  const isUnstated = (name: FaultName): boolean => subjects.some(({ designCase }) => !designCase.plan.assumed?.[name]);
  const unreachedMs = Math.min(...subjects.map((subject) => subject.unreachedMs));
  const assumptions = [
    subjects.some(({ scope }) => scope.halt) ? 'every other fault ends' : 'every fault ends',
    unreachedMs < Infinity && `nothing outlasts a TTL or timeout of ${exactDuration(unreachedMs)}`,
    isUnstated('duplicate') && words.duplicate.never,
    subjects.some(({ standIns }) => standIns.hasSleep) && 'no sleep ends early',
    'code is atomic between awaits',
    isUnstated('skew') && subjects.some(({ readsClock }) => readsClock) && words.skew.never,
    'the initial data never varies',
  ];
  const also = subjects.some(({ designCase }) => designCase.plan.assumed) ? 'also ' : '';
  return `The search ${also}assumed that ${formatList(assumptions.filter((text) => text !== false))}.${describeDurable(subjects)}`;
}

/** What our client did in these runs that the author's own library may not do. */
export function describeStandIns(subjects: readonly CaseSubject[]): string[] {
  const used = lockMethods.filter((method) => subjects.some(({ standIns }) => standIns.lockMethods.has(method)));
  return [
    ...(used.length > 0 ? [lockCaveat(used)] : []),
    ...(subjects.some(({ standIns }) => standIns.hasNewSession) ? [newSessionCaveat] : []),
  ];
}

const newSessionCaveat = 'After a session expired, zk opened a new one by itself, which not every library does.';

function describeDurable(subjects: readonly CaseSubject[]): string {
  const crashing = subjects.filter(({ scope }) => scope.kill);
  const names = crashing.flatMap(({ designCase: { plan }, durableFields }) =>
    [...durableFields].flatMap(([who, fields]) => {
      const isStore = plan.columns.some(({ id, kind }) => id === who && kind === 'store');
      return (isStore ? ['keys'] : [...fields]).map((field) => `${nameIn(plan, who)}’s ${field}`);
    }),
  );
  if (names.length === 0) return '';
  return ` Every crash kept ${formatFirst([...new Set(names)], 8)}; put what a crash would erase in memory: { … }.`;
}
