/** The options of `startEnsemble`, which Playwright's `zooOptions` and `zooConfig` share. */
import * as v from 'valibot';
import { checkOptions, numberThat, strictOptions, type EntriesOf } from '../wire/check-options.ts';
import { tickTimeRangeMs } from './serve.ts';

/** The options of {@link startEnsemble}, and of Playwright's `zooOptions`. */
export interface TestEnsembleOptions {
  /**
   * Says which writes need which lock, as in `/report under /lock`. Without a check, no write is judged.
   *
   * @see docs/test/checks.md
   */
  check?: string | readonly string[];
  /**
   * The number of servers.
   *
   * @default 1
   */
  servers?: 1 | 3 | 5;
  /**
   * The length of a tick, from 10 ms to an hour. A session's timeout is 2 to 20 ticks, whatever its client asks for.
   *
   * @default 200, which allows timeouts of 0.4 to 4 s
   */
  tickTimeMs?: number;
  /** The first server's port on 127.0.0.1. Each further server takes the next port. By default, they take free ports. */
  port?: number;
  /**
   * The connect string of a real ZooKeeper to use through a proxy, such as `zk1:2181,zk2:2181/app`. The proxy keeps the
   * chroot, and doesn't support TLS. This option can't be combined with `check`, `servers` or `tickTimeMs`.
   */
  upstream?: string | undefined;
}

/** @internal */
export function wholeNumber(least: number, most: number): v.GenericSchema<number> {
  const isValid = (value: number): boolean => Number.isInteger(value) && value >= least && value <= most;
  return numberThat(isValid, `a whole number from ${least} to ${most}`);
}

/** @internal */
export const ensembleEntries = {
  check: v.optional(
    v.custom<string | readonly string[]>(
      (check) => [check].flat().every((text) => typeof text === 'string'),
      'a string such as "/report under /lock", or a list of them',
    ),
  ),
  servers: v.optional(v.picklist([1, 3, 5], '1, 3 or 5')),
  tickTimeMs: v.optional(wholeNumber(...tickTimeRangeMs)),
  port: v.optional(wholeNumber(0, 65_535)),
  upstream: v.optional(v.string('a connect string')),
} satisfies EntriesOf<TestEnsembleOptions>;

const schema = strictOptions(ensembleEntries);

/** @param what names the options in an error. @throws {TypeError} */
export function checkEnsembleOptions(options: unknown, what: string): TestEnsembleOptions {
  return checkOptions(schema, options, what);
}

export function checksOf({ check = [] }: Pick<TestEnsembleOptions, 'check'>): string[] {
  return [check].flat();
}
