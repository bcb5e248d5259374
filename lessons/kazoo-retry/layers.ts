/** A kazoo call to ZooKeeper, and the layers that can wrap it. */

import { abandoning } from '../../core/machines/calls/call-timeout.ts';
import { kazoo28, type KazooRetryOptions } from '../../core/machines/retry/kazoo-presets.ts';
import { clientPresets } from '../../core/machines/session/behaviour.ts';
import { kazooRetryLayer, timeoutLayer, zooKeeperCall } from '../../core/machines/stack/layers.ts';
import type { Layer } from '../../core/machines/stack/stack.ts';

type Knobs = Readonly<Record<'deadlineMs' | 'sessionTimeoutMs', number>>;

/** `zk.get_children('/')`. */
export function read({ sessionTimeoutMs: timeoutMs }: Knobs, servers: number): Layer {
  const session = { timeoutMs, servers, behaviour: clientPresets.kazoo28 };
  return zooKeeperCall({ op: 'getChildren', path: '/', watch: false }, session);
}

/** `KazooRetry(deadline=…)`. */
export function withDeadline(options: KazooRetryOptions = {}): (below: Layer, knobs: Knobs) => Layer {
  return (below, { deadlineMs }) => kazooRetryLayer(below, kazoo28({ deadline: deadlineMs / 1000, ...options }));
}

/** `get_children_async(…).get(timeout=…)`. kazoo's retry doesn't retry its timeout error. */
export function patient(below: Layer, { deadlineMs }: Knobs): Layer {
  return timeoutLayer(below, { ...abandoning, totalMs: deadlineMs });
}
