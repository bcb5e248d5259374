import buildALock from './build-a-lock/lesson.ts';
import circuitBreaker from './circuit-breaker/lesson.ts';
import clocks from './clocks/lesson.ts';
import deadHolder from './dead-holder/lesson.ts';
import didItHappen from './did-it-happen/lesson.ts';
import idempotency from './idempotency/lesson.ts';
import kazooRetry from './kazoo-retry/lesson.ts';
import latencyAwareCache from './latency-aware-cache/lesson.ts';
import leaderElection from './leader-election/lesson.ts';
import lease from './lease/lesson.ts';
import lockRecipe from './lock-recipe/lesson.ts';
import lostWatch from './lost-watch/lesson.ts';
import orphanLock from './orphan-lock/lesson.ts';
import partialFailure from './partial-failure/lesson.ts';
import quorumWrite from './quorum-write/lesson.ts';
import registration from './registration/lesson.ts';
import retryStorm from './retry-storm/lesson.ts';
import runsTwice from './runs-twice/lesson.ts';
import session from './session/lesson.ts';
import staleRead from './stale-read/lesson.ts';
import type { Lesson } from './kit/lesson.ts';
import thunderingHerd from './thundering-herd/lesson.ts';
import timingNotLoad from './timing-not-load/lesson.ts';
import twoHolders from './two-holders/lesson.ts';
import whichLock from './which-lock/lesson.ts';

/** All lessons, in the order of the site's path: each builds on those before it. `extras/path.ts` divides them into chapters. */
export const lessons: readonly Lesson[] = [
  registration,
  lostWatch,
  session,
  staleRead,
  buildALock,
  lockRecipe,
  orphanLock,
  deadHolder,
  twoHolders,
  whichLock,
  runsTwice,
  thunderingHerd,
  timingNotLoad,
  kazooRetry,
  retryStorm,
  didItHappen,
  idempotency,
  circuitBreaker,
  latencyAwareCache,
  partialFailure,
  quorumWrite,
  leaderElection,
  lease,
  clocks,
];
