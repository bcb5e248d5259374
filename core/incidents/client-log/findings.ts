/**
 * Recognises the lines that name a problem by themselves: a failed login, a bad length, a slow disk.
 *
 * Sources: `ZooKeeperServer`, `NIOServerCnxn`, `NettyServerCnxn*`, `FileTxnLog`, `QuorumCnxManager`, `ClientCnxn*` and
 * `ZooKeeperSaslClient` of Apache ZooKeeper 3.4 to 3.9, and the clients that `messages.ts` lists.
 */
import type { LogFinding, LogLines } from './client-log.ts';
import type { FindingKind } from './explain-finding.ts';
import { quoted } from './messages.ts';
import { isTinyTimeout } from './own-timeouts.ts';

interface FindingPattern {
  kind: FindingKind;
  /** Its group `amount` is a length in bytes, a duration in milliseconds or a limit. `subject` is an address or a zxid. */
  regex: RegExp;
  /** Other programs write the same words, so they count only in a record of ZooKeeper's own. */
  isGeneric?: true;
}

const patterns: readonly FindingPattern[] = [
  { kind: 'xidOverflow', regex: /Coordination::Exception.*(?:XID|xid) overflow|XID overflow \(Session expired/ },
  { kind: 'emptyServer', regex: /has seen zxid (?<subject>0x[\da-f]+) our last zxid is 0x0\b/ },
  { kind: 'serverBehind', regex: /has seen zxid (?<subject>0x[\da-f]+) our last zxid is/ },
  { kind: 'unimplemented', regex: /KeeperErrorCode = Unimplemented|kazoo\.exceptions\.UnimplementedError/ },
  { kind: 'readOnly', regex: /Refusing session\S* request for not-read-only client/ },
  { kind: 'tooManyConnections', regex: /Too many connections from \/?(?<subject>\S+) - max is (?<amount>\d+)/ },
  { kind: 'notServing', regex: /ZooKeeper ?[Ss]erver (?:is )?not running|instance is not currently serving requests/ },
  {
    kind: 'loginRequired',
    regex:
      /Session closed because client failed to authenticate|SessionClosedRequire(?:Sasl|Auth)|does not match with any of the expected authentication scheme/,
  },
  {
    kind: 'loginFailed',
    regex:
      /SASL authentication (?:with Zoo[Kk]eeper Quorum member failed|failed using login context)|KeeperErrorCode = AuthFailed|AUTH_FAILED closing|kazoo\.exceptions\.AuthFailed|Client failed to SASL authenticate|Authentication failed for scheme|zk: client authentication failed|evaluating Zookeeper Quorum Member's +received SASL token/,
  },
  {
    kind: 'loginFailed',
    regex: /SaslException|state: AUTH_FAILED|Authentication scheme \S+ failed|SASL authentication failed/,
    isGeneric: true,
  },
  {
    kind: 'gaveUpWaiting',
    regex: /Unable to connect to zookeeper server.{0,500}? with(?:in)? timeout(?:(?::| of) (?<amount>\d+))?/,
  },
  { kind: 'gaveUpWaiting', regex: /Failed connecting to Zookeeper within the connection retry policy/ },
  { kind: 'loginSkipped', regex: /Will continue connection to Zoo[Kk]eeper server without SASL/ },
  { kind: 'tlsOnOneSide', regex: /NotSslRecordException|WRONG_VERSION_NUMBER/, isGeneric: true },
  { kind: 'tlsFailed', regex: /Unsuccessful handshake with session 0x/ },
  { kind: 'tlsFailed', regex: /SSLHandshakeException|SSLPeerUnverified|\[SSL: [A-Z\d_]+\]/, isGeneric: true },
  { kind: 'largeRequest', regex: /\bLen error(?:.{0,200}? length of)? (?<amount>-?\d+)/ },
  { kind: 'largeResponse', regex: /Packet len ?(?<amount>-?\d+) is out of range/ },
  { kind: 'largeResponse', regex: /packet from server with length (?<amount>\d+), which exceeds max buffer size/ },
  { kind: 'slowDisk', regex: /fsync-ing the write ahead log in .{0,80}? took (?<amount>\d+)\s*ms/ },
  { kind: 'serverPaused', regex: /Detected pause in JVM.*approximately (?<amount>\d+)\s*ms/, isGeneric: true },
  { kind: 'diskFull', regex: /No space left on device/, isGeneric: true },
  { kind: 'cannotLoad', regex: /Unable to load database on disk|No snapshot found, but there are log entries/ },
  { kind: 'peerUnreachable', regex: /Cannot open (?:secure )?channel to \d+ at election address (?<subject>[^\s,]+)/ },
  { kind: 'electionWaiting', regex: /Notification time out: \d+/ },
  { kind: 'peerLost', regex: /Connection broken for id (?<subject>\d+), my id/ },
  { kind: 'leaderLost', regex: /Exception when (?:following|observing) the leader/ },
  { kind: 'followerLost', regex: /Unexpected exception causing shutdown while sock still open/ },
  { kind: 'clientLeft', regex: /Unable to read additional data from client/ },
];

/** Every pattern contains one of these and most lines contain none, so this is a fast pre-filter. */
export const mayBeFinding =
  /overflow|zxid|Unimplemented|Refusing|Too many|not running|serving|uthenticat|Sasl|SASL|Auth|AUTH|SSL|Ssl|handshake|Len error|Packet len|max buffer|fsync|pause in|No space|Unable to|retry policy|No snapshot|election|the leader|sock still|Notification time|broken for/;

/** The loggers and threads of ZooKeeper's servers and client libraries, and the line in which a client gives up. */
const ownRecord =
  /\bzookeeper\.(?:server|client|common|Client)|\bo\.a\.z(?:ookeeper)?\.|ClientCnxn|ServerCnxn|SyncRequestProcessor|\[myid:|\bkazoo\.|\bZOO_[A-Z]+@|Session 0x[\da-f]+ for se|Connection dropped: socket/;

/**
 * @param text a line without its timestamp.
 * @param head the first line of its record, which names the logger.
 */
export function findingIn(text: string, head: string, lineOf: (text: string) => LogLines): LogFinding | undefined {
  for (const { kind, regex, isGeneric } of patterns) {
    const match = regex.exec(text);
    if (!match || (isGeneric && !ownRecord.test(head))) continue;
    const { amount: digits, subject } = match.groups ?? {};
    const amount = Number(digits ?? 0);
    return {
      kind: kindBy(digits === undefined ? undefined : amount, kind),
      isMixed: false,
      amount,
      subject: subject && quoted(subject),
      ...lineOf(text),
    };
  }
  return undefined;
}

/** The same words mean something else if the amount is absurd. */
function kindBy(amount: number | undefined, kind: FindingKind): FindingKind {
  if (kind === 'gaveUpWaiting' && isTinyTimeout(amount)) return 'waitedTooLittle';
  return isStrayBytes(amount ?? 0) ? (strayKinds[kind] ?? kind) : kind;
}

const strayKinds: Partial<Record<FindingKind, FindingKind>> = {
  largeRequest: 'foreignClient',
  largeResponse: 'foreignServer',
};

/** A frame starts with its length. Text or TLS in that place reads as 335 MB or more, which nobody sends to ZooKeeper. */
const isStrayBytes = (length: number): boolean => length < 0 || length >= 0x14_00_00_00;

/** Repeats that follow each other this closely are kept as one, which bounds the memory for a long log. */
const sameRunMs = 60_000;

/** Adds a finding to the latest run of its kind, or starts another. */
export function addFinding(runs: Map<FindingKind, LogFinding[]>, finding: LogFinding): void {
  const own = runs.get(finding.kind) ?? [];
  runs.set(finding.kind, own);
  const last = own.at(-1);
  if (!last || finding.atMs - last.lastMs > sameRunMs) own.push(finding);
  else own[own.length - 1] = mergeFindings(last, finding);
}

/** @returns one finding for both, with the details of the larger or else the later one. */
export function mergeFindings(earlier: LogFinding, later: LogFinding): LogFinding {
  const { amount, subject, text } = earlier.amount > later.amount ? earlier : later;
  const isMixed = earlier.isMixed || later.isMixed || earlier.subject !== later.subject;
  return { ...mergeLines(earlier, later), amount, subject, text, isMixed };
}

export function mergeLines<Lines extends LogLines>(first: Lines, other: Lines): Lines {
  const { lastMs, lastTime } = other.lastMs < first.lastMs ? first : other;
  return { ...first, lastMs, lastTime, count: first.count + other.count };
}
