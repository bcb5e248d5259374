/** A test's side of an ensemble that it shares with other tests. */
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';
import { createInterface } from 'node:readline';
import { json } from 'node:stream/consumers';
import { formatList } from '../../../text/sentence.ts';
import { formatValue } from '../../wire/argument-error.ts';
import { loopbackAddress } from '../../wire/loopback-http.ts';
import { ask } from '../../wire/socket.ts';
import { version } from '../../wire/version.ts';
import { checksOf, type TestEnsembleOptions } from '../ensemble-options.ts';
import type { OpenEnsemble, TestEnsemble } from '../start-ensemble.ts';
import {
  settingsHeader,
  turnsPath,
  versionHeader,
  type SharedSettings,
  type TurnCalls,
  type TurnGrant,
} from './protocol.ts';

export interface TestTurn extends Pick<TurnGrant, 'missing'> {
  open(options: TestEnsembleOptions): Promise<OpenEnsemble>;
  end(hasPassed: boolean): Promise<void>;
}

/** What `zooConfig` would start at an address. Playwright's `reuseExistingServer` takes whatever answers there instead. */
export interface ConfiguredServer extends SharedSettings {
  zooServer: string;
}

type Call = <Name extends keyof TurnCalls>(
  name: Name,
  ...value: Parameters<TurnCalls[Name]>
) => Promise<Awaited<ReturnType<TurnCalls[Name]>>>;

const answerWithinMs = 60_000;
const probeWithinMs = 2000;
const serveFlags: Record<Exclude<keyof TestEnsembleOptions, 'check' | 'upstream'>, string> = {
  servers: '--servers',
  tickTimeMs: '--tick-time',
  port: '--port',
};

/** Waits for as long as other tests have the ensemble. @param address the option `zooServer`. */
export async function takeTurn(address: unknown, configured?: ConfiguredServer): Promise<TestTurn> {
  const server = readAddress(address);
  const held = await joinLine(server);
  // A test may have chosen another server than that of the configuration.
  if (configured && configured.zooServer === address) checkSettings(held, configured);
  const stopped = (): never => {
    throw new Error(`"zootrope serve" at ${server.origin} has stopped answering; it must run until the last test ends`);
  };
  const lines = createInterface(held).on('error', () => lines.close());
  const first = await lines[Symbol.asyncIterator]().next().catch(stopped);
  const { id, connectString, missing } = JSON.parse(first.done ? stopped() : first.value) as TurnGrant;
  const call: Call = async (name, ...[value]) => {
    const response = await post(server, `${turnsPath}/${id}/${name}`, JSON.stringify({ value })).catch(stopped);
    const answer = (await json(response).catch(stopped)) as { value: never; error?: string };
    if (answer.error !== undefined) throw new Error(answer.error);
    return answer.value;
  };
  return {
    missing,
    async open(options) {
      await call('open', checksIn(options));
      return remoteEnsemble(connectString, call);
    },
    async end(hasPassed) {
      try {
        if (hasPassed) await call('passed');
      } finally {
        held.destroy();
      }
    },
  };
}

function remoteEnsemble(connectString: string, call: Call): OpenEnsemble {
  const startedAtMs = Date.now();
  let closed: Promise<void> | undefined;
  const close = (): Promise<void> => (closed ??= call('close'));
  const zoo: TestEnsemble = {
    connectString,
    async fault(text) {
      const fault = await call('fault', text);
      return { heal: () => closed ?? call('heal', fault) };
    },
    verdict: async () => (await call('review')).verdict,
    figure: async (format) => (await call('draw', { startedAtMs }))[format === 'html' ? 'html' : 'svg'],
    close,
    [Symbol.asyncDispose]: close,
  };
  return {
    zoo,
    called: (request) => call('called', request),
    serviceChanged: (state) => call('serviceChanged', state),
    review: () => call('review'),
    history: (zeroMs) => call('history', zeroMs),
    draw: (context) => call('draw', context),
  };
}

function checksIn(options: TestEnsembleOptions): string[] {
  const otherwise = "set zooServer to '' for an ensemble of this test’s own";
  if (options.upstream !== undefined)
    throw new TypeError(`zooOptions.upstream doesn’t work with zooServer; leave it out, or ${otherwise}`);
  for (const [name, flag] of Object.entries(serveFlags))
    if (options[name as keyof typeof serveFlags] !== undefined)
      throw new TypeError(
        `zooOptions.${name} can’t change a running zooServer; give "zootrope serve" ${flag} instead, or ${otherwise}`,
      );
  return checksOf(options);
}

function readAddress(address: unknown): URL {
  const url = typeof address === 'string' && URL.canParse(address) ? new URL(address) : undefined;
  if (url?.protocol !== 'http:')
    throw new TypeError(
      `zooServer must be the URL of the --control port of "zootrope serve", such as "http://127.0.0.1:2182", not ${formatValue(typeof address === 'string' ? address.replace(/[^/]*@/, '') : address)}`,
    );
  // The control port doesn't listen on IPv6.
  if (url.hostname === 'localhost') url.hostname = loopbackAddress;
  return url;
}

async function joinLine(server: URL): Promise<IncomingMessage> {
  const response = await post(server, turnsPath).catch(async (error: unknown) => {
    throw new Error(await whyNoAnswer(server, error as NodeJS.ErrnoException));
  });
  const theirs = response.headers[versionHeader];
  if (theirs === version() && response.statusCode === 200) return response;
  if (theirs === version()) throw new Error(((await json(response)) as { error: string }).error);
  response.destroy();
  throw new Error(
    theirs === undefined
      ? notControlPort(server)
      : `zooServer ${server.origin} runs Zootrope ${String(theirs)}, but the tests use ${version()}; restart it from this project`,
  );
}

/** @throws if the server was started with other options, after leaving its line. */
function checkSettings(held: IncomingMessage, configured: ConfiguredServer): void {
  const running = JSON.parse(String(held.headers[settingsHeader] ?? '{}')) as Partial<SharedSettings>;
  const differences = (['servers', 'tickTimeMs', 'port'] as const).flatMap((name) => {
    const label = name === 'port' ? 'its first server on port' : `${name}:`;
    const has = `${label} ${running[name] ?? 'unknown'} instead of ${configured[name]}`;
    return running[name] === configured[name] ? [] : has;
  });
  if (differences.length === 0) return;
  held.destroy();
  throw new Error(
    `the server at ${configured.zooServer} doesn’t match zooConfig, since it has ${formatList(differences)}; stop that server so that Playwright starts a new one, or give zooConfig another port`,
  );
}

async function whyNoAnswer(server: URL, { code }: NodeJS.ErrnoException): Promise<string> {
  const port = Number(server.port || 80);
  if (code === 'ECONNREFUSED')
    return `nothing is listening at zooServer ${server.origin}; start "zootrope serve --control ${port}" as the first webServer`;
  const { bytes } = await ask({ host: server.hostname, port }, 'ruok', probeWithinMs, 4);
  return String(bytes) === 'imok'
    ? `zooServer ${server.origin} is the port for ZooKeeper clients; use the --control port of "zootrope serve" instead`
    : notControlPort(server);
}

function notControlPort({ origin }: URL): string {
  return `zooServer ${origin} is not the control port of a simulated ZooKeeper; use the --control port of "zootrope serve" ${version()}`;
}

/** Resolves with the headers. Unlike `fetch`, it then waits for the body indefinitely, and ignores proxy settings. */
async function post(server: URL, path: string, body?: string): Promise<IncomingMessage> {
  const sent = request(new URL(path, server), { method: 'POST', agent: false, timeout: answerWithinMs }).end(body);
  sent.on('timeout', () => sent.destroy());
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  // The response reports later errors too.
  sent.setTimeout(0).on('error', () => {});
  return response;
}
