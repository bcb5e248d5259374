import { once } from 'node:events';
import { validatePath } from '../../zk/paths.ts';
import { connect, Unreachable, type ZooKeeper, ZooKeeperError } from '../client.ts';
import { type Connection, connectionsOf, look } from '../incident/look.ts';
import { type ConnectString, hostPort, readConnectString, type ServerAddress } from '../wire/servers.ts';
import { UsageError } from '../wire/usage-error.ts';
import { type Options, readAuth } from './options.ts';
import { waitingFor } from './progress.ts';
import { whoReport } from './who-report.ts';

/** How long a server that is down keeps the others' answer waiting. */
const connectWithinMs = 3_000;

/** A client of ours on one server, since each knows only its own connections. */
interface Observer {
  server: ServerAddress;
  zk: ZooKeeper;
}

/** `zootrope who HOST[:PORT][/CHROOT] PATH` */
export async function whoCommand([place, path, ...more]: string[], options: Options): Promise<number> {
  if (place === undefined || path === undefined || more.length > 0)
    throw new UsageError('"who" takes a server and a path: zootrope who HOST[:PORT][/CHROOT] /PATH');
  const wrong = validatePath(path);
  if (wrong !== undefined) throw new UsageError(`"${path}" is not a path: ${wrong}`);
  const where = placeIn(place);
  const auth = readAuth(options.auth);
  const stopped = options.watch ? untilStopped() : undefined;
  for (;;) {
    const observers = await waitingFor('connecting', observe(where, auth));
    try {
      if (await follow(observers, path, options, stopped)) return 0;
    } finally {
      await Promise.all(observers.map(({ zk }) => zk.close()));
    }
  }
}

function placeIn(text: string): ConnectString {
  try {
    return readConnectString(text);
  } catch (error) {
    throw new UsageError((error as Error).message);
  }
}

async function untilStopped(): Promise<true> {
  await Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')]);
  return true;
}

/** @throws {Unreachable} when no server can be reached. */
async function observe({ servers, chroot }: ConnectString, auth: ReturnType<typeof readAuth>): Promise<Observer[]> {
  const tried = await Promise.allSettled(
    servers.map(async (server): Promise<Observer> => {
      return { server, zk: await connect(`${hostPort(server)}${chroot}`, { auth, connectWithinMs }) };
    }),
  );
  const observers = tried.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : []));
  const failure = tried.find((result) => result.status === 'rejected');
  if (observers.length === 0) throw failure!.reason;
  return observers;
}

/** Prints who holds, again at each change if we are to watch. @returns false if that takes a new session. */
async function follow(
  observers: readonly Observer[],
  path: string,
  { data = false, json = false }: Options,
  stopped: Promise<true> | undefined,
): Promise<boolean> {
  const { zk } = observers[0]!;
  const expired = new Promise<false>((resolve) => zk.on('expired', () => resolve(false)));
  let tell = (): void => undefined;
  const onChange = () => tell();
  for (;;) {
    const changed = new Promise<'changed'>((resolve) => (tell = () => resolve('changed')));
    try {
      const connections = await connectionsOfAll(observers);
      const sight = await look(zk, path, { data, ...(stopped && { onChange }) });
      process.stdout.write(`${whoReport(path, sight, { connections, data, json })}\n`);
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error;
      const isOurs = error.name === 'ConnectionLoss' || error.name === 'SessionExpired';
      if (stopped && isOurs) return false;
      const hint =
        error.name === 'NoAuth' ? '; --auth or $ZOOTROPE_AUTH takes credentials, such as digest:USER:PASSWORD' : '';
      throw new Unreachable(`cannot read ${path}: ${error.name}${hint}`);
    }
    if (!stopped) return true;
    const next = await Promise.race([changed, expired, stopped]);
    if (next !== 'changed') return next;
    process.stdout.write(json ? '' : '\n');
  }
}

async function connectionsOfAll(observers: readonly Observer[]): Promise<Map<string, Connection>> {
  const all = await Promise.all(
    observers.map(async ({ server, zk }) => {
      await zk.exists('/');
      return connectionsOf(server, zk.sessionId);
    }),
  );
  return new Map(all.flatMap((connections) => [...connections]));
}
