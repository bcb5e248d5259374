import type { TestServiceOptions } from '../calls/service/test-service.ts';
import { formatValue, validOptions } from '../client/arguments.ts';
import { namesOf } from '../client/option-names.ts';
import { readChecks, type TestEnsembleOptions } from '../serve/start-ensemble.ts';
import { testSettings } from '../serve/trial/trial.ts';
import { loopbackAddress } from '../wire/loopback-http.ts';
import { ownCommand } from './own-command.ts';

export interface ZooConfigOptions extends Pick<TestEnsembleOptions, 'check' | 'servers' | 'tickTimeMs'> {
  /** The text of `zooService`, such as `shop pays the bank`. */
  service?: string;
  /** The first of the ports that it uses: one for control, one for the service, and one for each server. 4181 by default. */
  port?: number;
}

export interface ZooConfig {
  /** Starts the ensemble. List it before your app. */
  webServer: { command: string; url: string };
  /** The configuration's `use`, or a part to spread into it. */
  use: {
    zooServer: string;
    zooOptions: TestEnsembleOptions;
    zooServiceOptions?: TestServiceOptions & { text: string };
    /** Never set. TypeScript accepts this object as a `use` only if it shares a name with Playwright's own options. */
    baseURL?: never;
  };
  /** The addresses to give to your app. */
  connectString: string;
  serviceUrl: string;
}

/** The parts of a Playwright configuration for an ensemble that all tests share. @throws {TypeError} for an invalid option. */
export function zooConfig(options: ZooConfigOptions = {}): ZooConfig {
  validOptions(
    options,
    namesOf<ZooConfigOptions>({ check: true, service: true, port: true, servers: true, tickTimeMs: true }),
    'the options of zooConfig',
  );
  const { check, service, port = 4181, servers = 1, tickTimeMs = testSettings.tickTimeMs } = options;
  for (const [name, value] of Object.entries({ port, servers, tickTimeMs }))
    if (!Number.isInteger(value) || value < 1)
      throw new TypeError(`zooConfig: ${name} must be a whole number from 1 up, not ${formatValue(value)}`);
  const zooServer = `http://${loopbackAddress}:${port}`;
  const servicePort = port + 1;
  const serverPort = port + 2;
  return {
    webServer: {
      command: `${ownCommand()} serve --control ${port} --port ${serverPort} --servers ${servers} --tick-time ${tickTimeMs}`,
      url: `${zooServer}/state`,
    },
    use: {
      zooServer,
      zooOptions: { check: readChecks(check) },
      ...(service !== undefined && { zooServiceOptions: { text: service, port: servicePort } }),
    },
    connectString: Array.from({ length: servers }, (_, at) => `${loopbackAddress}:${serverPort + at}`).join(','),
    serviceUrl: `http://${loopbackAddress}:${servicePort}`,
  };
}
