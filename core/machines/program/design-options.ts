import { faultNames } from './assumptions.ts';

/** The options that a design's calls accept. core/authoring/design/types/checked-options.d.ts compares them with their types. */
export const designOptions = {
  get: [],
  set: ['ttl', 'ifAbsent', 'ifValue'],
  del: ['ifValue'],
  incr: ['ttl'],
  retry: ['tries', 'wait', 'factor', 'maxWait', 'jitter', 'timeout', 'deadline'],
  breaker: ['failures', 'percent', 'window', 'minCalls', 'openFor', 'trials'],
  zookeeper: ['session', 'znodes'],
  withLock: ['permits', 'acquireWithinMs'],
  kill: ['restartAfter', 'label'],
  nth: ['nth'],
  show: ['times'],
  assume: faultNames,
} as const;
