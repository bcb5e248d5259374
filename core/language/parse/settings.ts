import { form, type Form } from './form.ts';
import type { Client, LockHost } from './services.ts';

/** What holds for the whole run. */
export interface Settings {
  sessionTimeoutMs?: number;
  latencyMs?: number;
  servers?: number;
  showMs?: number;
  /** After which a lock is free again by itself. */
  ttlMs?: number;
  /** Whose client and lock they use. */
  client?: Client;
  /** ZooKeeper, unless this or the client says otherwise. */
  on?: LockHost;
}

export const settingForms: readonly Form<Settings>[] = [
  form(
    'session timeout {time}',
    'session timeout 10 s',
    'expiry expires sessions timeouts lease duration leaseduration',
    ([time]) => ({
      sessionTimeoutMs: time!.value,
    }),
  ),
  form('network delay {time}', 'network delay 10 ms', 'latency ping lag', ([time]) => ({ latencyMs: time!.value })),
  form('{count} servers', '3 servers', 'ensemble nodes zookeepers quorum', ([count]) => ({ servers: count!.value })),
  form('client {word}', 'client curator', 'library using', ([name]) => ({ client: name!.text as Client })),
  form('ttl {time}', 'ttl 10 s', '', ([time]) => ({ ttlMs: time!.value })),
  form('show {time}', 'show 30 s', 'until end axis run duration stop', ([time]) => ({ showMs: time!.value })),
];
