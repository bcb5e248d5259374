import { withoutCredentials } from '../../text/credentials.ts';
import { toHexId } from '../../zk/int64.ts';
import type { FailureReason, LogLines, LogMessage, MessageTraits } from './client-log.ts';

/**
 * Recognises the messages that client libraries log about their connection and session, and that servers log about
 * their clients.
 *
 * Limitation: this matches the English text of those messages, so a release that rewords one needs a new pattern.
 *
 * Sources: `ClientCnxn` and `ClientCnxnSocket*` of Apache ZooKeeper 3.4.14 to 3.9.5, `zookeeper.c` of its C client, and
 * `ZooKeeperServer`, `NIOServerCnxn` and `FileTxnLog`; Curator 5.4 (`ConnectionState`, `ConnectionStateManager`,
 * `LeaderLatch`); kazoo 1.0 to 2.11 (`connection.py`, `client.py`); `conn.go` of go-zookeeper; `State.js` of
 * node-zookeeper-client; `ZooKeeperImpl.cpp` of ClickHouse; `ZooKeeperClient.scala` of Kafka and the zkclient before
 * it.
 */

interface MessagePattern extends MessageTraits {
  /** Its named groups fill the fields of a `LogMessage`. */
  regex: RegExp;
  why?: FailureReason;
  /** Other programs, or people, write the same words. */
  isGeneric?: true;
  /** The part of `pausedMs` that is normal, unless the line gives it as `usualMs`. */
  usualMs?: number;
}

const id = String.raw`(?<session>0x[0-9a-fA-F]+)`;
const serverOf = String.raw`(?:client |address = )\/?(?<address>[^\s,]+:\d+)`;

const zooKeeper = String.raw`(?:[Zz]oo ?[Kk]eeper|\b(?:ZK|[Zz]k))`;
const was = '(?: is| was| has| have| has been)?';

const concat = (...parts: (RegExp | string)[]) =>
  new RegExp(parts.map((part) => (typeof part === 'string' ? part : part.source)).join(''));

const patterns: readonly MessagePattern[] = [
  // The Java client, up to 3.9.2 and since.
  { kind: 'closed', regex: concat(/exception was thrown while closing send thread for session /, id) },
  { kind: 'closing', regex: concat(/Closing (?:client for )?session: /, id) },
  {
    kind: 'failed',
    why: 'silent',
    regex: concat(
      /Client connection timed out, have not heard from server in (?<silentMs>\d+)\s*ms for session ?id /,
      id,
    ),
  },
  {
    kind: 'timedOut',
    regex: concat(
      /Client session timed out, have not heard from server in (?<silentMs>\d+)\s*ms(?: for session ?id )?/,
      `(?:${id})?`,
    ),
  },
  {
    kind: 'connected',
    regex: concat(
      /[Ss]ession establishment complete on server .*?session ?[Ii]d ?= ?/,
      id,
      /, negotiated timeout ?= ?(?<timeoutMs>\d+)/,
    ),
  },
  { kind: 'connected', regex: /[Ss]ession establishment complete(?:.*negotiated timeout ?= ?(?<timeoutMs>\d+))?/ },
  { kind: 'expired', regex: concat(/Unable to reconnect to ZooKeeper service, session /, id, / has expired/) },
  { kind: 'failed', regex: concat(/Unable to read additional data from server session ?id /, id), why: 'hungUp' },
  { kind: 'failed', regex: concat(/channel for session ?id /, id, / is lost/), why: 'hungUp' },
  {
    kind: 'failed',
    // Versions 3.6.0 to 3.7.0 write "sever".
    regex: concat(/Session /, id, / for ser?ver .*(?:[Cc]losing socket connection|unexpected error)/),
  },
  { kind: 'failed', regex: /Socket error occurred: \S*\/\S+:\d+: / },
  { kind: 'failed', regex: /Socket error occurred: /, isGeneric: true },
  // With Netty, the reason has a record of its own before the failure.
  { kind: 'failed', regex: /future isn't success/, isAttempt: true },
  {
    kind: 'failed',
    regex: /Unable to resolve address: |Cannot resolve \S+: /,
    why: 'unresolved',
    isAttempt: true,
    isGeneric: true,
  },
  {
    kind: 'clientCreated',
    regex: /Initiating client connection, (?:connectString|host)=\S+ sessionTimeout=(?<timeoutMs>\d+)/,
  },
  { kind: 'connecting', regex: /Opening socket connection to server/ },
  { kind: 'connecting', regex: /Socket connection established(?:,| to )/, isGeneric: true },
  { kind: 'closed', regex: concat(/Session: /, id, / closed/) },
  {
    kind: 'znodeCreated',
    regex: concat(
      /Reading reply session ?id: ?/,
      id,
      /, packet:: .*header:: \d+,(?:1|15) .*,[13] +response:: '(?<path>\/[^\s,]+)/,
    ),
  },
  { kind: 'active', regex: concat(/(?:Reading reply|Got ping response for|Got notification) session ?id: ?/, id) },
  // Fragments of these lines, as people paste them.
  { kind: 'timedOut', regex: /not heard from server in (?<silentMs>\d+)\s*ms/ },
  { kind: 'failed', regex: /likely server has closed socket/, why: 'hungUp' },
  // Curator.
  {
    kind: 'gaveUp',
    regex:
      /Session timeout has elapsed while SUSPENDED.*Elapsed ms: (?<suspendedMs>\d+).*session timeout ms: (?<timeoutMs>\d+)/,
  },
  { kind: 'gaveUp', regex: /Session timeout has elapsed while SUSPENDED/ },
  { kind: 'expired', regex: /Session expired event received/ },
  { kind: 'failed', regex: /State change: SUSPENDED/ },
  { kind: 'expired', regex: /State change: LOST/ },
  { kind: 'connected', regex: /State change: CONNECTED/, madeBy: 'newClient', isGeneric: true },
  { kind: 'connected', regex: /State change: RECONNECTED/, madeBy: 'sameClient', isGeneric: true },
  {
    kind: 'failed',
    why: 'silent',
    regex:
      /Connection attempt unsuccessful after|Connection timed out for connection string(?:.{0,500}? and timeout \((?<limitMs>\d+)\))?|Timed out waiting (?:for connection while in state|to connect to ZooKeeper)|KazooTimeoutError: Connection time-out/,
    isAttempt: true,
    isSecondhand: true,
    isClientTimer: true,
  },
  { kind: 'znodeCreated', regex: /setNode with (?:id|oldPath).*new(?:Value|Path): (?<path>\/\S+)/ },
  // kazoo.
  {
    kind: 'failed',
    regex: /[Cc]onnection dropped: outstanding heartbeat ping not received/,
    awaited: 'heartbeat',
    why: 'silent',
    lateMs: 0,
  },
  { kind: 'failed', regex: /[Cc]onnection dropped: socket connection broken/, why: 'hungUp' },
  // Python's socket timeout has no error string.
  {
    kind: 'failed',
    regex: /Connection dropped: socket connection error: (?:None|timed out)\b/,
    why: 'silent',
    isAttempt: true,
    isClientTimer: true,
  },
  { kind: 'failed', regex: /Connection dropped: (?:socket |invalid server)|kazoo.*Connection dropped/ },
  {
    kind: 'failed',
    regex: /Connection time-out: socket time-out|kazoo.*Connection time-out/,
    why: 'silent',
    isClientTimer: true,
    isAttempt: true,
  },
  { kind: 'failed', regex: /Zookeeper connection lost/ },
  { kind: 'connected', regex: /Zookeeper connection established, state: CONNECTED/ },
  { kind: 'expired', regex: /kazoo.*Session has expired\s*$|state: EXPIRED_SESSION/ },
  { kind: 'expired', regex: /^\W*(?:WARN(?:ING)?\W+)?Session has expired\s*$/, isSecondhand: true, isGeneric: true },
  { kind: 'closed', regex: /Zookeeper session (?:closed|lost), state: CLOSED/ },
  { kind: 'connecting', regex: /\bConnecting to \S+\(\S+\):\d+|kazoo.*Connecting to /, isGeneric: true },
  { kind: 'active', regex: /[Ss]ession created, session_id: (?<session>-?\d{9,19})/, isGeneric: true },
  { kind: 'active', regex: /negotiated session timeout: (?<timeoutMs>\d+)/ },
  { kind: 'znodeCreated', regex: /Received response\(xid=\d+\): u?'(?<path>\/[^']+)'/ },
  // The C client, and what is built on it.
  {
    kind: 'failed',
    regex: /connection to \S+ timed out \(exceeded timeout by (?<lateMs>\d+)ms\)/,
    why: 'silent',
    isClientTimer: true,
  },
  { kind: 'expired', regex: concat(/sessionId=/, id, / has expired/) },
  // It writes "refused" whatever made the attempt fail. Only errno tells why.
  { kind: 'failed', regex: /server refused to accept the client/, isAttempt: true },
  { kind: 'failed', regex: /zk retcode=-?\d+|ZOO_ERROR@handle_socket_error_msg/ },
  { kind: 'connecting', regex: /[Ii]nitiated connection to server/, isGeneric: true },
  { kind: 'paused', regex: /Exceeded deadline by (?<pausedMs>\d+)ms/ },
  { kind: 'closed', regex: concat(/(?:Closing zookeeper|Freeing zookeeper resources for) session[Ii]d=/, id) },
  // go-zookeeper.
  { kind: 'connected', regex: /[Aa]uthenticated: id=(?<session>-?\d+), timeout=(?<timeoutMs>\d+)/ },
  {
    kind: 'expired',
    regex: /authentication (?:failed|expired): .*session has been expired|session has been expired by the server/,
  },
  { kind: 'failed', regex: /[Rr]ecv loop terminated: .*(?:EOF|use of closed network connection)/, isAlsoOnClose: true },
  { kind: 'failed', regex: /[Rr]ecv loop terminated: / },
  { kind: 'failed', regex: /(?:^\s*|msg"?[=:]")[Aa]uthentication failed: EOF/, isAttempt: true },
  // A write to a new socket doesn't wait for the server, so its deadline had already passed.
  {
    kind: 'failed',
    why: 'ownTimeout',
    regex: /(?:^\s*|msg"?[=:]")[Aa]uthentication failed: write tcp \S+ i\/o timeout/,
    isAttempt: true,
  },
  {
    kind: 'failed',
    why: 'ownTimeout',
    regex: /[Aa]uthentication failed: write .*i\/o timeout/,
    isAttempt: true,
    isGeneric: true,
  },
  {
    kind: 'failed',
    regex: /[Aa]uthentication failed: read tcp \S+ i\/o timeout/,
    isAttempt: true,
    isClientTimer: true,
    isGeneric: true,
  },
  {
    kind: 'failed',
    why: 'silent',
    regex: /zk: (?:could not connect to a server|no server)/,
    isAttempt: true,
    isSecondhand: true,
    isClientTimer: true,
  },
  { kind: 'failed', regex: /[Ff]ailed to connect to \S*:2181: dial|[Aa]uthentication failed: zk: /, isAttempt: true },
  {
    kind: 'failed',
    regex: /[Ff]ailed to connect to \S+:\d+: dial|[Aa]uthentication failed: (?:EOF|read |write )/,
    isAttempt: true,
    isGeneric: true,
  },
  // ClickHouse, which never resumes a session.
  { kind: 'connected', regex: /Connected to ZooKeeper at \S+ with session_id (?<session>-?\d+)/ },
  {
    kind: 'failed',
    why: 'silent',
    awaited: 'request',
    regex: /Operation timeout \((?:no response in|deadline of) (?<limitMs>\d+) ms/,
  },
  {
    kind: 'failed',
    why: 'silent',
    awaited: 'request',
    regex:
      /Operation timeout \((?:no response|deadline already expired)|Coordination(?:::Exception| error): Operation timeout|Nothing is received in session timeout/,
  },
  { kind: 'failed', regex: /All connection tries failed while connecting to ZooKeeper/, isAttempt: true },
  { kind: 'expired', regex: /ZooKeeper session has expired\. Switching/ },
  // Secondhand reports: ZooKeeper's own event, exceptions, zkclient, Kafka, Hadoop, HBase, Pulsar and Solr.
  {
    kind: 'connected',
    regex: /state:SyncConnected type:None|state changed \(SyncConnected\)|StateHasSession\b|\bSYNC_CONNECTED\b/,
    isSecondhand: true,
  },
  {
    kind: 'expired',
    regex:
      /state:Expired type:None|state changed \(Expired\)|ZooKeeperClient.*Session expired|KeeperErrorCode = Session expired|(?:KeeperException\$|kazoo\.exceptions\.)SessionExpired|SESSION_EXPIRED\[-112\]|Coordination::Exception: Session expired|Session expired\. Entering neutral mode|received expired from ZooKeeper|Notifying session is lost|session event: SessionLost|previous ZooKeeper session was expired|ZooKeeper server has expired/,
    isSecondhand: true,
  },
  {
    kind: 'failed',
    regex:
      /state:Disconnected type:None|state changed \(Disconnected\)|KeeperErrorCode = ConnectionLoss|exceptions\.ConnectionLoss|CONNECTION_LOSS\[-4\]|zk: connection closed|Coordination::Exception: Connection loss|Session disconnected\. Entering neutral mode|session event: ConnectionLost|zkClient has disconnected|ZooKeeper client is disconnected/,
    isSecondhand: true,
  },
  // The same in other programs' words, and the states of the Go and Node clients.
  {
    kind: 'expired',
    regex: concat(
      `${zooKeeper} [Ss]ession(?: 0x[0-9a-f]+)?${was} (?:expired|lost)|`,
      /StateExpired\b|SessionExpired(?:Error|Exception:)|/,
      /(?:[Zz]oo[Kk]eeper|\bzk\b|[Cc]urator|[Cc]lient state|[Cc]onnection state)\b.{0,60}\b(?:EXPIRED|LOST)\b/,
    ),
    isSecondhand: true,
    isGeneric: true,
  },
  {
    kind: 'failed',
    regex: concat(
      `${zooKeeper}(?: client| connection)?${was} (?:disconnected|suspended)|${zooKeeper} connection${was} lost|`,
      `[Cc]onnection (?:to|with) (?:the )?${zooKeeper}(?: server| quorum)?${was} (?:lost|suspended)|`,
      `(?:[Ll]ost (?:the )?connection (?:to|with)|[Dd]isconnected from) (?:the )?${zooKeeper}|`,
      /StateDisconnected\b|(?:[Zz]oo[Kk]eeper|\bzk\b|[Cc]urator|[Cc]lient|[Cc]onnection)\b.{0,60}\b(?:DISCONNECTED|SUSPENDED)\b/,
    ),
    isSecondhand: true,
    isGeneric: true,
  },
  // A shutdown in Curator, kazoo, Kafka, zkclient and ClickHouse, and in other programs' words.
  { kind: 'closing', regex: /backgroundOperationsLoop exiting|kazoo.*Closing connection to|state:Closed type:None/ },
  { kind: 'closing', regex: /\[ZooKeeperClient[^\]]*\] Closing|Terminate ZkClient|Finalizing session.*Destructor/ },
  {
    kind: 'closing',
    regex: concat(
      `(?:[Cc]losing|[Ss]topping|[Ss]hutting down) (?:the )?(?:${zooKeeper} (?:client|connection|session)|connection to ${zooKeeper})`,
    ),
    isGeneric: true,
  },
  { kind: 'reached', regex: /[Cc]onnected to \S+:2181\b/ },
  // Pause detectors: JVM, Hadoop, HBase, HikariCP, Akka.
  { kind: 'paused', regex: /Detected pause in JVM or host machine.*pause of approximately (?<pausedMs>\d+)\s*ms/ },
  { kind: 'paused', regex: /We slept (?<pausedMs>\d+)\s*ms instead of (?<usualMs>\d+)\s*ms/ },
  {
    kind: 'paused',
    usualMs: 30_000,
    regex:
      /clock leap detected \(housekeeper delta=(?:(?<pausedMin>\d+)m)?(?:(?<pausedS>\d+)s)?(?:(?<pausedMs>\d+)ms)?/,
  },
  { kind: 'paused', regex: /application threads were stopped: (?<pausedS>\d+[.,]\d+) seconds/ },
  { kind: 'paused', regex: /\bGC\(\d+\) Pause .* (?<pausedMs>\d+[.,]\d+)ms/ },
  { kind: 'paused', regex: /\[(?:Full )?GC (?!concurrent).*real=(?<pausedS>\d+[.,]\d+) secs/ },
  {
    kind: 'paused',
    regex:
      /heartbeat was delayed\. Previous heartbeat was sent \[(?<pausedMs>\d+)\] ms ago(?:, expected interval is \[(?<usualMs>\d+)\])?/,
  },
  // ZooKeeper's servers.
  { kind: 'serverExpired', regex: concat(/Expiring session /, id, /, timeout of (?<timeoutMs>\d+)ms exceeded/) },
  {
    kind: 'serverEnded',
    regex: concat(
      /(?:Processed session termination for sessionid:|Submitting global closeSession request for session) /,
      id,
      /\b(?! in ReadOnly)/,
    ),
  },
  {
    kind: 'serverAccepted',
    regex: concat(/Established session /, id, / with negotiated timeout (?<timeoutMs>\d+) for /, serverOf),
  },
  {
    kind: 'serverAccepted',
    regex: concat(
      /Client attempting to (?:establish new|renew) session: session = /,
      id,
      /, .*timeout = (?<timeoutMs>\d+), /,
      serverOf,
    ),
  },
  { kind: 'serverAccepted', regex: concat(/Client attempting to renew session /, id, / at \/?(?<address>\S+:\d+)/) },
  {
    kind: 'serverClosed',
    regex: concat(/Unable to read additional data from client, .*address = \/?(?<address>[^\s,]+:\d+), session = /, id),
  },
  { kind: 'serverClosed', regex: concat(/Unable to read additional data from client session ?id /, id) },
  { kind: 'serverClosed', regex: concat(/Closed socket connection for /, serverOf, / which had session ?id /, id) },
];

/** Why a connection failed, in the line that says so or in the exception below it. */
const reasons: readonly (readonly [RegExp, FailureReason])[] = [
  [/[Cc]onnection refused|ECONNREFUSED|errno=111\b/, 'refused'],
  [/UnknownHost|UnresolvedAddress|not resolvable|[Nn]o such host|ENOTFOUND|Name or service not known/, 'unresolved'],
  [/[Nn]o route to host|[Nn]etwork (?:is )?unreachable|EHOSTUNREACH|errno=1(?:01|13)\b/, 'unreachable'],
  [/have not heard from server|i\/o timeout|[Tt]imed out\b|SocketTimeout|time-?out during|errno=110\b/, 'silent'],
  [
    /server has closed socket|[Cc]onnection reset|[Bb]roken pipe|\bEOF\b|is lost|failed while (?:receiving|flushing)|connection broken|forcibly closed/,
    'hungUp',
  ],
];

const withoutGroupNames = (regex: RegExp) => regex.source.replace(/\(\?<\w+>/g, '(?:');
const anyPattern = new RegExp(patterns.map(({ regex }) => withoutGroupNames(regex)).join('|'));
/** Every pattern contains one of these and most lines contain none, so this is a fast pre-filter. */
const hints =
  /ession|onnect|heard from|retcode|ZOO_E|CONNECT|SESSION|[Ss]tate\b|State[A-Z]|ocket|with id|xid|deadline|uthentic|terminated|[Tt]ime-?out|[Pp]ause|slept|clock leap|were stopped|GC |was delayed|SUSPENDED|EXPIRED|LOST|zk: |uspended|xpired|resolve|future isn|losing|topping|hutting|Loop exiting|ZkClient/;
/** @returns whether `parseMessage` will match this text. */
export const mayBeMessage = (text: string) => hints.test(text) && anyPattern.test(text);
const maxQuoteLength = 300;

/** All text that a report takes from a log passes through here, because reports are attached to tickets. */
export function quoted(text: string): string {
  // A password that the cut divides must still be seen with the `@` that follows it.
  const start = text.trim().slice(0, 2 * maxQuoteLength);
  let masked = withoutCredentials(start);
  // Masking shortens the text, which can bring its last word into view, and half of a secret may have no known shape.
  if (start.length === 2 * maxQuoteLength) masked = masked.replace(/[^\s*]{1,100}$/, '');
  // This copies the text, because a substring would keep the file's whole chunk in memory.
  return ` ${masked.slice(0, maxQuoteLength)}`.slice(1);
}

/** Also drops the bracket or colon that closed the timestamp. */
export const quotedRecord = (text: string): string => quoted(text.replace(/^[\]\s:|]+/, ''));

export const namesZooKeeper =
  /zoo ?keeper|\bzk|curator|kazoo|\bZOO_|ClientCnxn|\bo\.a\.z\.|ConnectionStateManager|:2181\b/i;
const level = /\b(?:DEBUG|INFO|WARN|WARNING|ERROR|FATAL|SEVERE)\b|\blevel\W/;

/** Generic words count if they are in a log line that names ZooKeeper, and not in the title of a bug report. */
const isAboutZooKeeper = (text: string, atMs: number): boolean =>
  namesZooKeeper.test(text) && (!Number.isNaN(atMs) || level.test(text));

/** @param text a line without its timestamp. */
export function parseMessage(text: string, line: LogLines, hasOwnTime: boolean): LogMessage | undefined {
  const pattern = patterns.find(({ regex }) => regex.test(text));
  if (!pattern) return undefined;
  const { regex, why = reasonIn(text), isGeneric, usualMs = 0, ...traits } = pattern;
  const fields: Record<string, string | undefined> = regex.exec(text)!.groups ?? {};
  const number = (name: string) => (fields[name] === undefined ? undefined : Number(fields[name].replace(',', '.')));
  const [minutes = 0, seconds = 0, ms = 0] = ['pausedMin', 'pausedS', 'pausedMs'].map(number);
  return {
    why,
    hasOwnTime,
    isCertain: traits.kind !== 'paused' && (!isGeneric || isAboutZooKeeper(text, line.atMs)),
    unresolvedHost: unresolvedHostIn(text),
    // ZooKeeper's servers write ids in hex; Go, Python and ClickHouse in decimal, perhaps as signed numbers.
    session: fields['session'] && toHexId(BigInt(fields['session'])),
    timeoutMs: number('timeoutMs'),
    silentMs: number('silentMs'),
    suspendedMs: number('suspendedMs'),
    lateMs: number('lateMs'),
    limitMs: number('limitMs'),
    pausedMs: 60_000 * minutes + 1000 * seconds + ms - (number('usualMs') ?? usualMs),
    address: fields['address'] && quoted(fields['address']),
    path: fields['path'] && quoted(fields['path']),
    ...line,
    ...traits,
  };
}

export function reasonIn(text: string): FailureReason {
  return reasons.find(([regex]) => regex.test(text))?.[1] ?? 'unknown';
}

function unresolvedHostIn(text: string): LogMessage['unresolvedHost'] {
  if (!text.includes('/<unresolved>')) return undefined;
  return /(?<![\w.-])(?:\d{1,3}(?:\.\d{1,3}){3}|localhost)\/<unresolved>/.test(text) ? 'needsNoDns' : 'name';
}
