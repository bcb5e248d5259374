/**
 * A line of znodes, the candidates who own them, and the receivers that take the leader's prices.
 *
 *   znode 1 ── Ana ──$8──▶ website
 *      ▲ watches     ╲╱
 *   znode 2 ── Bo ───╱╲──▶ shop
 */
import type { Interval } from '../../../core/analysis/facts/steps.ts';
import type { StageSession } from '../../../core/pictures/stage/stage.ts';
import type { Instant, Track } from '../../../core/pictures/stage/track.ts';

export interface ElectionBoard {
  /** Boxes. The candidates are in the order in which they first joined the line. */
  elector: string;
  candidates: string[];
  receivers: string[];
  /** As the majority of ZooKeeper's servers has it. */
  line: Place[];
  /** Only if the first of three servers is cut off from the others. */
  minority?: Minority | undefined;
  watches: PlaceWatch[];
  /** The notifications that tell a candidate that the znode ahead is gone. */
  wakeUps: Trip[];
  orders: PriceOrder[];
  restarts: Restart[];
  /** By candidate: whether it is sending orders or announcing itself. */
  isActive: Record<string, Track<boolean>>;
  /** The time from one of a leader's orders to the next. */
  everyMs: number;
}

/** A candidate's znode, from its creation to its deletion. */
export interface Place extends Interval {
  owner: string;
  /** In order of creation. It counts from 1, as the tokens on screen do, where ZooKeeper's suffix counts from 0. */
  number: number;
  /** The one that owns it, if the stage follows it. */
  session: StageSession | undefined;
}

/** The time for which a receiver is down. */
export interface Restart extends Interval {
  receiver: string;
  /** Whether its highest token is on disk. */
  keepsToken: boolean;
}

export interface Minority {
  line: Place[];
  isCut: Track<boolean>;
}

export interface PlaceWatch extends Interval {
  owner: string;
  /** Of the watched place. */
  number: number;
}

/** A message from or to a candidate. */
export interface Trip {
  who: string;
  sentMs: number;
  /** When it arrives. */
  atMs: number;
}

export interface PriceOrder extends Trip, Instant {
  receiver: string;
  /** `$10`. An announcement has none. */
  price?: string | undefined;
  /** Only if the receiver checks it. */
  token?: number | undefined;
  fate: 'taken' | 'harmful' | 'refused';
}

export function isDuring({ fromMs, toMs }: Interval, atMs: number): boolean {
  return fromMs <= atMs && atMs < toMs;
}

/** @returns the place that leads: the one with the lowest number. */
export function firstIn(line: readonly Place[], atMs: number): Place | undefined {
  return line.find((place) => isDuring(place, atMs));
}

/** @returns a candidate's latest place, which may have been deleted. */
export function placeOf(line: readonly Place[], owner: string, atMs: number): Place | undefined {
  return line.findLast((place) => place.owner === owner && place.fromMs <= atMs);
}

/** @returns the orders that have changed or confirmed a price. */
export function pricesIn(orders: readonly PriceOrder[]): PriceOrder[] {
  return orders.filter(({ price, fate }) => price !== undefined && fate !== 'refused');
}

/** @returns how much of its way a message has come, from 0 to 1; undefined unless it is under way. */
export function progressOf({ sentMs, atMs }: Trip, nowMs: number): number | undefined {
  return sentMs <= nowMs && nowMs < atMs ? (nowMs - sentMs) / (atMs - sentMs) : undefined;
}
