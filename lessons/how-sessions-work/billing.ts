/**
 * Who bills the customers. No machine does that, since it has no effect on the session: it follows from what Ana has heard,
 * and from when ZooKeeper ends her session.
 */
import { killed, withActiveFaults } from '../../core/analysis/facts/faults.ts';
import { instantAt, setValue, type Track, valueAt } from '../../core/pictures/stage/track.ts';
import type { Feed } from '../../core/trace/feed.ts';
import { latencyMs } from './cast.ts';

/** The first of her library's events at which Ana's code stops billing. */
type StopsOn = 'nothing' | 'expired' | 'suspended';

/** By beat. Nobody bills in the others. */
export const stopsOnIn: Partial<Record<string, StopsOn>> = {
  countdown: 'nothing',
  ephemeral: 'nothing',
  expiry: 'expired',
  paused: 'suspended',
  reconnect: 'suspended',
  frozen: 'suspended',
};

/** The next customer's bill is due this often. */
const billGapMs = 1500;

export type BillingActivity = 'billing' | 'paused' | 'stopped' | 'frozen' | 'dead';

/** One customer's bill, and who has sent it. */
export interface CustomerBill {
  atMs: number;
  byAna: boolean;
  byStandby: boolean;
}

export class Billing {
  /** When the standby hears that Ana's session has expired. */
  takeoverMs = Infinity;
  readonly #code: Track<BillingActivity> = [];
  readonly #fault: Track<BillingActivity | null> = [];

  constructor(feed: Feed, stopsOn: StopsOn) {
    const reactions: Partial<Record<string, BillingActivity>> = {
      connected: 'billing',
      ...(stopsOn !== 'nothing' && { expired: 'stopped' }),
      ...(stopsOn === 'suspended' && { suspended: 'paused' }),
    };
    feed.steps('ana/session').forEach((step) => {
      for (const activity of step.effects.flatMap(({ type }) => reactions[type] ?? []))
        setValue(this.#code, step, activity);
    });
    const faultAfter = withActiveFaults((_, { all }) => all.some(({ fault }) => fault.type === 'pause'));
    feed.records('fault').forEach((record) => {
      const isFrozen = faultAfter(record);
      if (killed(record)) setValue(this.#fault, record, 'dead');
      else if (record.fault.type === 'pause') setValue(this.#fault, record, isFrozen ? 'frozen' : null);
    });
    feed.records('session').forEach(({ atMs, change }) => {
      if (change === 'expired') this.takeoverMs = Math.min(this.takeoverMs, atMs + latencyMs);
    });
  }

  /** @returns undefined until she has connected. */
  activityAt(atMs: number): BillingActivity | undefined {
    return valueAt(this.#fault, instantAt(atMs)) ?? valueAt(this.#code, instantAt(atMs));
  }

  /** While nobody bills, the next customer waits. */
  billsUntil(untilMs: number): CustomerBill[] {
    const bills: CustomerBill[] = [];
    for (let atMs = billGapMs; atMs <= untilMs; atMs += billGapMs) {
      const bill = { atMs, byAna: this.activityAt(atMs) === 'billing', byStandby: atMs >= this.takeoverMs };
      if (bill.byAna || bill.byStandby) bills.push(bill);
    }
    return bills;
  }
}

export const isDouble = ({ byAna, byStandby }: CustomerBill): boolean => byAna && byStandby;
