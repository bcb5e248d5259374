/** Doesn't compile unless a design's calls accept exactly the options of their types. The message names the odd one. */
import type { designOptions } from '../../../machines/program/design-options.ts';

interface OptionTypes {
  get: object;
  set: ZootropeDesign.SetOptions;
  del: ZootropeDesign.DelOptions;
  incr: ZootropeDesign.IncrOptions;
  retry: ZootropeDesign.RetryOptions;
  breaker: ZootropeDesign.BreakerOptions;
  zookeeper: ZootropeDesign.ZooKeeperOptions;
  withLock: ZootropeDesign.WithLockOptions;
  kill: ZootropeDesign.KillOptions;
  nth: ZootropeDesign.NthOptions;
  show: ZootropeDesign.ShowOptions;
  assume: ZootropeDesign.Assumptions;
}

type Call = keyof typeof designOptions;
type Accepted = { [Name in Call]: `${Name}.${(typeof designOptions)[Name][number]}` }[Call];
type Typed = { [Name in Call]: `${Name}.${string & keyof OptionTypes[Name]}` }[Call];
type None<Differences extends never> = Differences;

export type Unchecked = None<Exclude<Typed, Accepted>>;
export type Untyped = None<Exclude<Accepted, Typed>>;
