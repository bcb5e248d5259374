import { groupBy } from '../../collections/group-by.ts';
import { defaultSettings } from '../../simulator/sim/ensemble.ts';
import type { ServerStatus } from '../../simulator/sim/quorum/status.ts';
import { type ConnectionStats, averageMs, reset, type TrafficCounters } from './connection-stats.ts';
import type { Op } from '../../zk/messages.ts';

/** Everything that the four-letter words report. */
export interface ServerReport {
  status: ServerStatus;
  traffic: TrafficCounters;
  connections: readonly ConnectionStats[];
  config: ServerConfig;
  /** As in `3.8.0-zootrope-0.5.0, built on 2024-12-29 17:54 UTC`. */
  version: string;
  environment: () => Record<string, string>;
  /** Open file descriptors; -1 if unknown. */
  descriptors: () => { now: number; max: number };
  /** Milliseconds since 1970. */
  nowMs: number;
  upMs: number;
  /** Connections refused because their address had too many. */
  rejected: number;
  /** The mask of `gtmk` and `stmk`. It has no effect here. */
  trace: { mask: bigint };
}

export interface ServerConfig {
  port: number;
  /** Starts at 1; 0 for a standalone server. */
  serverId: number;
  tickTimeMs: number;
  maxConnections: number;
  /** The hosts of all servers, this one included, by ascending id. */
  members: readonly string[];
}

/**
 * ZooKeeper's admin commands, in the format that existing tools parse. All are allowed, as with
 * `4lw.commands.whitelist=*`.
 *
 * Source: `org.apache.zookeeper.server.command` of Apache ZooKeeper 3.8, and what 3.8.0 answers.
 *
 * @returns the word's handler, which takes the next eight bytes if there are any; undefined for an unknown word.
 */
export function fourLetterWord(word: string): Answer | undefined {
  const answer = Object.hasOwn(words, word) ? words[word]! : undefined;
  if (!answer || isAlwaysAnswered(word)) return answer;
  return (report, mask) => (report.status.mode === undefined ? notServing : answer(report, mask));
}

type Answer = (report: ServerReport, mask?: Uint8Array) => string;

const isAlwaysAnswered = (word: string) => ['ruok', 'envi', 'gtmk', 'stmk'].includes(word);

const notServing = 'This ZooKeeper instance is not currently serving requests\n';

const words: Record<string, Answer> = {
  ruok: () => 'imok',
  srvr: (report) => lines([`Zookeeper version: ${report.version}`, ...serverLines(report)]),
  stat: (report) => {
    const clients = report.connections.map(connectionSummary);
    return lines([`Zookeeper version: ${report.version}`, 'Clients:', ...clients, '', ...serverLines(report)]);
  },
  envi: ({ environment }) => lines(['Environment:', ...pairs(environment(), '=')]),
  mntr: (report) => lines(pairs(monitored(report), '\t').map((line) => `zk_${line}`)),
  conf: ({ config }) => lines(pairs(configured(config), '=')) + membership(config),
  cons: ({ connections }) => lines([...connections.map(connectionLine), '']),
  dump: ({ status, connections }) => lines(dump(status, connections)),
  wchs: ({ status }) => lines(watchSummary(status)),
  wchc: ({ status }) => lines([...watchesBy('session', 'path', status), '']),
  wchp: ({ status }) => lines([...watchesBy('path', 'session', status), '']),
  // Nothing is kept on a disk.
  dirs: () => 'datadir_size: 0\nlogdir_size: 0\n',
  isro: () => 'rw',
  // Limitation: ZooKeeper lists a digest of the tree for every 128th zxid, and we compute none.
  hash: () => '',
  gtmk: ({ trace }) => String(trace.mask),
  stmk({ trace }, mask) {
    // ZooKeeper doesn't wait for a mask that comes later than the word.
    if (!mask) return '';
    trace.mask = new DataView(mask.buffer, mask.byteOffset).getBigInt64(0);
    return String(trace.mask);
  },
  srst: ({ traffic }) => {
    reset(traffic);
    return 'Server stats reset.\n';
  },
  crst: ({ connections }) => {
    for (const { traffic } of connections) reset(traffic);
    return 'Connection stats reset.\n';
  },
};

function lines(all: readonly string[]): string {
  return all.map((line) => `${line}\n`).join('');
}

function pairs(values: Record<string, string | number>, between: string): string[] {
  return Object.entries(values).map(([key, value]) => `${key}${between}${value}`);
}

function serverLines({ status, traffic, connections }: ServerReport): string[] {
  const { minMs, maxMs } = traffic.latency;
  const sizes = status.leading?.proposalBytes;
  return [
    `Latency min/avg/max: ${minMs}/${averageMs(traffic)}/${maxMs}`,
    `Received: ${traffic.received}`,
    `Sent: ${traffic.sent}`,
    `Connections: ${connections.length}`,
    `Outstanding: ${traffic.outstanding}`,
    `Zxid: 0x${status.zxid.toString(16)}`,
    `Mode: ${status.mode}`,
    `Node count: ${status.znodes}`,
    ...(sizes ? [`Proposal sizes last/min/max: ${sizes.last}/${sizes.min}/${sizes.max}`] : []),
  ];
}

/** Source: `ZooKeeperServer.dumpConf`, `ConfCommand`. */
function configured({ members, ...config }: ServerConfig): Record<string, string | number> {
  return {
    clientPort: config.port,
    secureClientPort: -1,
    dataDir: '',
    dataDirSize: 0,
    dataLogDir: '',
    dataLogSize: 0,
    tickTime: config.tickTimeMs,
    maxClientCnxns: config.maxConnections,
    minSessionTimeout: 2 * config.tickTimeMs,
    maxSessionTimeout: 20 * config.tickTimeMs,
    clientPortListenBacklog: -1,
    serverId: config.serverId,
    // The servers talk to each other in memory, so they have no ports for that.
    ...(members.length > 1 && {
      initLimit: defaultSettings.initLimit,
      syncLimit: defaultSettings.syncLimit,
      electionAlg: 3,
      electionPort: -1,
      quorumPort: -1,
      peerType: 0,
    }),
  };
}

function membership({ members }: ServerConfig): string {
  const voting = members.map((host, at) => `server.${at + 1}=${host}:-1:-1:participant`);
  return members.length > 1 ? ['membership: ', ...voting, 'version=0'].join('\n') : '';
}

/**
 * What `mntr` shows, without the `zk_` prefix: ZooKeeper's gauges, and those of its several hundred counters that apply
 * here. The others are omitted, not reported as zero.
 *
 * Source: `MonitorCommand`, `ZooKeeperServer.dumpMonitorValues` and `ServerMetrics`.
 */
function monitored(report: ServerReport): Record<string, string | number> {
  const { status, traffic, connections, config } = report;
  const { latency, answerBytes } = traffic;
  const open = report.descriptors();
  const owned = status.ephemerals.reduce((sum, { paths }) => sum + paths.length, 0);
  const { leading } = status;
  const many = config.members.length > 1;
  const sizes = leading?.proposalBytes;
  return {
    version: report.version,
    server_state: status.mode ?? 'looking',
    ...(many && { peer_state: `${leading ? 'leading' : 'following'} - broadcast` }),
    ephemerals_count: owned,
    num_alive_connections: connections.length,
    avg_latency: averageMs(traffic),
    ...(sizes && { min_proposal_size: sizes.min }),
    outstanding_requests: traffic.outstanding,
    znode_count: status.znodes,
    global_sessions: status.sessions.length,
    last_client_response_size: answerBytes.last,
    packets_sent: traffic.sent,
    packets_received: traffic.received,
    ...(sizes && { max_proposal_size: sizes.max }),
    max_client_response_size: answerBytes.max,
    ...(leading && { synced_followers: leading.synced }),
    connection_drop_probability: '0.0',
    watch_count: status.watches.length,
    ...(leading && { synced_non_voting_followers: 0, synced_observers: 0 }),
    min_latency: latency.minMs,
    max_file_descriptor_count: open.max,
    approximate_data_size: status.dataBytes,
    open_file_descriptor_count: open.now,
    ...(sizes && { last_proposal_size: sizes.last }),
    ...(leading && { pending_syncs: leading.pendingSyncs }),
    ...(leading && { leader_uptime: Math.floor(report.nowMs - status.servingSinceMs) }),
    local_sessions: 0,
    uptime: Math.floor(report.upMs),
    max_latency: latency.maxMs,
    ...(leading && { learners: leading.learners }),
    min_client_response_size: answerBytes.min,
    ...(many && { quorum_size: config.members.length }),
    connection_rejected: report.rejected,
    bytes_received_count: traffic.bytesReceived,
  };
}

/** A connection as `stat` shows it. Source: `ServerCnxn.dumpConnectionInfo`. */
function connectionSummary(stats: ConnectionStats): string {
  return `${address(stats)}(${packets(stats)})`;
}

function connectionLine(stats: ConnectionStats): string {
  const { session, last, traffic, sinceMs } = stats;
  if (!session) return connectionSummary(stats);
  const { lastMs, minMs, maxMs } = traffic.latency;
  const facts = {
    sid: session.id,
    lop: (last && operations[last.op]) ?? 'NA',
    est: Math.floor(sinceMs),
    to: session.timeoutMs,
    ...(last && { lcxid: hex(last.xid), lzxid: hex(last.zxid) }),
    lresp: Math.floor(last?.atMs ?? 0),
    llat: lastMs,
    minlat: minMs,
    avglat: Math.floor(Number(averageMs(traffic))),
    maxlat: maxMs,
  };
  return `${address(stats)}(${[packets(stats), ...pairs(facts, '=')].join(',')})`;
}

/** The brackets hold the socket's interest set: 1 to read, 4 to write, 0 for the connection that sent the word. */
function address({ peer, session, unreadBytes }: ConnectionStats): string {
  return ` /${peer}[${session ? 1 + (unreadBytes > 0 ? 4 : 0) : 0}]`;
}

function packets({ traffic }: ConnectionStats): string {
  return `queued=${traffic.outstanding},recved=${traffic.received},sent=${traffic.sent}`;
}

/** As Java writes a long: 64 bits, a negative one included. */
function hex(value: number): string {
  return `0x${BigInt.asUintN(64, BigInt(value)).toString(16)}`;
}

/** Source: `lastOp` in `FinalRequestProcessor`. */
const operations: Partial<Record<Op, string>> = {
  ping: 'PING',
  multi: 'MULT',
  multiRead: 'MLTR',
  create: 'CREA',
  create2: 'CREA',
  createTTL: 'CREA',
  delete: 'DELE',
  setData: 'SETD',
  setACL: 'SETA',
  closeSession: 'CLOS',
  sync: 'SYNC',
  check: 'CHEC',
  exists: 'EXIS',
  getData: 'GETD',
  setWatches: 'SETW',
  setWatches2: 'STW2',
  addWatch: 'ADDW',
  getACL: 'GETA',
  getChildren: 'GETC',
  getChildren2: 'GETC',
  getAllChildrenNumber: 'GETACN',
  checkWatches: 'CHKW',
  removeWatches: 'REMW',
  getEphemerals: 'GETE',
  whoAmI: 'HOMI',
};

/** Sessions, their ephemerals and their connections. Source: `DumpCommand`, `SessionTrackerImpl.dumpSessions`. */
function dump(status: ServerStatus, connections: readonly ConnectionStats[]): string[] {
  const { ephemerals } = status;
  const sessions = status.sessions.map(({ session, expiresMs = 0 }) => ({ name: session, expiresMs }));
  return [
    'SessionTracker dump:',
    ...(status.mode === 'follower' ? globalSessions(status) : expirySets('Session Sets', sessions)),
    'ephemeral nodes dump:',
    `Sessions with Ephemerals (${ephemerals.length}):`,
    ...ephemerals.flatMap(({ session, paths }) => [`${session}:`, ...paths.map((path) => `\t${path}`)]),
    'Connections dump:',
    ...expirySets('Connections Sets', connections.map(connectionExpiry)),
  ];
}

/** Source: `LearnerSessionTracker.dumpSessions`. */
function globalSessions({ sessions }: ServerStatus): string[] {
  const inOrder = [...sessions].sort((a, b) => (BigInt(a.session) < BigInt(b.session) ? -1 : 1));
  return [
    `Global Sessions(${sessions.length}):`,
    ...inOrder.map(({ session, timeoutMs }) => `${session}\t${timeoutMs}ms`),
  ];
}

/** Groups items by their expiry time. Source: `ExpiryQueue.dump`. */
function expirySets(title: string, items: readonly { name: string; expiresMs: number }[]): string[] {
  const sets = [...groupBy(items, ({ expiresMs }) => expiresMs)].sort(([a], [b]) => a - b);
  return [
    `${title} (${sets.length})/(${items.length}):`,
    ...sets.flatMap(([atMs, due]) => [
      `${due.length} expire at ${javaDate(atMs)}:`,
      ...due.map(({ name }) => `\t${name}`),
    ]),
  ];
}

/** The timeout of a sessionless connection, and the interval of the check. Source: `NIOServerCnxnFactory`. */
const sessionlessTimeoutMs = 10_000;

function connectionExpiry({ peer, session, last, sinceMs }: ConnectionStats) {
  const endsMs = (last?.atMs ?? sinceMs) + (session?.timeoutMs ?? sessionlessTimeoutMs);
  const expiresMs = (Math.floor(endsMs / sessionlessTimeoutMs) + 1) * sessionlessTimeoutMs;
  return { name: `ip: /${peer} sessionId: ${session?.id ?? '0x0'}`, expiresMs };
}

/** These three show data watches only. Source: `DataTree.dumpWatchesSummary`. */
function watchSummary(status: ServerStatus): string[] {
  const watches = dataWatches(status);
  const sessions = groupBy(watches, ({ session }) => session).size;
  const paths = groupBy(watches, ({ path }) => path).size;
  return [`${sessions} connections watching ${paths} paths`, `Total watches:${watches.length}`];
}

function watchesBy(heading: 'session' | 'path', item: 'session' | 'path', status: ServerStatus): string[] {
  const groups = groupBy(dataWatches(status), (watch) => watch[heading]);
  return [...groups].flatMap(([name, watches]) => [name, ...watches.map((watch) => `\t${watch[item]}`)]);
}

function dataWatches({ watches }: ServerStatus) {
  return watches.filter(({ table }) => table === 'data');
}

/** As `java.util.Date.toString` writes it, in UTC. */
function javaDate(ms: number): string {
  const [, weekday, day, month, year, time] = /^(\w+), (\d+) (\w+) (\d+) ([\d:]+)/.exec(new Date(ms).toUTCString())!;
  return `${weekday} ${month} ${day} ${time} UTC ${year}`;
}
