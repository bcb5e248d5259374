import { rmSync } from 'node:fs';
import * as v from 'valibot';
import type { TestServiceOptions } from '../calls/service/test-service.ts';
import { pruneRecordings } from '../recording/recordings.ts';
import { temporaryFolder } from '../recording/temporary-folder.ts';
import { checksOf, ensembleEntries, wholeNumber, type TestEnsembleOptions } from '../serve/ensemble-options.ts';
import { readClaim } from '../serve/trial/claim.ts';
import { testSettings } from '../serve/trial/trial.ts';
import { runPath } from '../serve/turns/protocol.ts';
import { createRunFolder } from '../serve/turns/run-folder.ts';
import type { ConfiguredServer } from '../serve/turns/take-turn.ts';
import { checkOptions, strictOptions, type EntriesOf } from '../wire/check-options.ts';
import { loopbackAddress } from '../wire/loopback-http.ts';
import { bypassProxyOnLoopback } from './bypass-proxy.ts';
import { ownCommand } from './own-command.ts';

/** The options of `zooConfig`. */
export interface ZooConfigOptions extends Pick<TestEnsembleOptions, 'check' | 'servers' | 'tickTimeMs'> {
  /** The scenario of `zooService`, such as `shop pays the bank`. Without one, there is no service. */
  service?: string;
  /**
   * The control port. The service takes the next port, and ZooKeeper's servers take the ones after that.
   *
   * @default 4181
   */
  port?: number;
}

/** The result of `zooConfig`. */
export interface ZooConfig {
  /** Starts `zootrope serve`, without a package manager or a network. List it before your app. */
  webServer: { command: string; url: string };
  /** Sets `zooServer`, `zooOptions` and `zooServiceOptions`. Spread it into the configuration's `use`. */
  use: {
    zooServer: string;
    zooOptions: TestEnsembleOptions;
    zooServiceOptions?: TestServiceOptions & { text: string };
    /** Never set. TypeScript accepts this object as a `use` only if it shares a name with Playwright's own options. */
    baseURL?: never;
  };
  /** ZooKeeper's address, to give to your app. */
  connectString: string;
  /** The service's address, to give to your app. */
  serviceUrl: string;
}

const optionsSchema = strictOptions({
  check: ensembleEntries.check,
  service: v.optional(v.string('a scenario such as "shop pays the bank"')),
  // It leaves room for the ports of the service and of five servers.
  port: v.optional(wholeNumber(1, 65_529)),
  servers: ensembleEntries.servers,
  tickTimeMs: ensembleEntries.tickTimeMs,
} satisfies EntriesOf<ZooConfigOptions>);

/**
 * Makes the processes that Playwright starts from here on record, for the stories of failed tests. Workers load the
 * configuration again, but they have inherited the folder by then, so only the runner creates, prunes and removes it.
 */
function startRecording(): void {
  if (process.env['ZOOTROPE_RECORD'] !== undefined) return;
  const folder = (process.env['ZOOTROPE_RECORD'] = temporaryFolder());
  pruneRecordings(folder);
  process.once('exit', () => rmSync(folder, { recursive: true, force: true, maxRetries: 3 }));
}

/**
 * Returns the parts of a Playwright configuration for an ensemble that all tests share. If a check is broken outside a test,
 * the run exits with 1. The function starts no process, but changes two things in the environment:
 *
 * - Unless `ZOOTROPE_RECORD` is set, it points that variable to a temporary folder, which it removes after the run. Node
 *   processes under `webServer` then record their locks and retries for the reports of failed tests. To turn that off, set
 *   the variable to an empty string.
 * - If a variable such as `HTTP_PROXY` is set, it adds `127.0.0.1` to `NO_PROXY` and `no_proxy`.
 *
 * @throws if an option or a check is invalid.
 * @see docs/test/playwright.md
 */
export function zooConfig(options: ZooConfigOptions = {}): ZooConfig {
  checkOptions(optionsSchema, options, 'zooConfig: options');
  const { service, port = 4181, servers = 1, tickTimeMs = testSettings.tickTimeMs } = options;
  const check = checksOf(options);
  for (const text of check) readClaim(text, true);
  startRecording();
  bypassProxyOnLoopback();
  const zooServer = `http://${loopbackAddress}:${port}`;
  const servicePort = port + 1;
  const serverPort = port + 2;
  // Only the runner starts the server, and has an exit status that counts.
  const isWorker = process.env['TEST_WORKER_INDEX'] !== undefined && process.send !== undefined;
  const internal = { _zooConfigured: { zooServer, servers, tickTimeMs, port: serverPort } satisfies ConfiguredServer };
  return {
    webServer: {
      command: `${ownCommand()} serve --control ${port} --port ${serverPort} --servers ${servers} --tick-time ${tickTimeMs}`,
      url: zooServer + (isWorker ? '/state' : runPath + createRunFolder(check)),
    },
    use: {
      zooServer,
      zooOptions: { check },
      ...internal,
      ...(service !== undefined && { zooServiceOptions: { text: service, port: servicePort } }),
    },
    connectString: Array.from({ length: servers }, (_, at) => `${loopbackAddress}:${serverPort + at}`).join(','),
    serviceUrl: `http://${loopbackAddress}:${servicePort}`,
  };
}
