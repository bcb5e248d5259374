import type { ConnectionFailure } from './client-log.ts';

/**
 * What libraries write when something becomes of their connection or session, and ZooKeeper's servers of their clients.
 *
 * Sources: `ClientCnxn` and `ClientCnxnSocket*` of Apache ZooKeeper 3.4.14 to 3.9.5, `zookeeper.c` of its C client, and `ZooKeeperServer`,
 * `NIOServerCnxn` and `FileTxnLog`; Curator 5.4 (`ConnectionState`, `ConnectionStateManager`, `LeaderLatch`); kazoo 1.0 to 2.11
 * (`connection.py`, `client.py`); `conn.go` of go-zookeeper; `State.js` of node-zookeeper-client; `ZooKeeperImpl.cpp` of ClickHouse;
 * `ZooKeeperClient.scala` of Kafka and the zkclient before it.
 */

export interface MessagePattern {
  /**
   *   begins    a client is made                            pauses      the process stood still
   *   dials     it tries to reach a server                  creates     it made an ephemeral znode
   *   greets    it has reached one, and asks for a session  speaks      only a connected client says this
   *   connects  it has a session
   *   fails     a connection or an attempt failed           serves      a server has a client
   *   timesOut  Java heard nothing for too long             hangsUp     a server lost or closed a connection
   *   expires   the session is over                         ends        a server ended a session for want of a heartbeat
   *   gaveUp    it is over by the client's own clock        turnsAway   a server refuses a client
   *   closes    the client closed it
   */
  kind:
    | 'clientCreated'
    | 'connecting'
    | 'handshake'
    | 'connected'
    | 'failed'
    | 'expired'
    | 'timedOut'
    | 'gaveUp'
    | 'closed'
    | 'paused'
    | 'znodeCreated'
    | 'active'
    | 'serverAccepted'
    | 'serverClosed'
    | 'serverExpired'
    | 'serverRefused';
  /** Its named groups are the facts. */
  words: RegExp;
  why?: ConnectionFailure['why'];
  /** Only a running process can notice this: nothing came although it looked in time. */
  isOnTime?: true;
  /** What of `pausedMs` is as it should be, unless the line has it as `usualMs`. */
  usualMs?: number;
  /** It had no connection at that time. */
  isAttempt?: true;
  /** Written by the application or a wrapper, perhaps long after it happened: counts only where the library itself is silent. */
  isSecondhand?: true;
}

const id = String.raw`(?<session>0x[0-9a-fA-F]+)`;
const serverOf = String.raw`(?:client |address = )\/?(?<address>[^\s,]+:\d+)`;

const inWords = (...parts: (RegExp | string)[]) =>
  new RegExp(parts.map((part) => (typeof part === 'string' ? part : part.source)).join(''));

export const patterns: readonly MessagePattern[] = [
  // The Java client, up to 3.9.2 and since.
  {
    kind: 'failed',
    why: 'silent',
    words: inWords(
      /Client connection timed out, have not heard from server in (?<silentMs>\d+)\s*ms for session ?id /,
      id,
    ),
  },
  {
    kind: 'timedOut',
    words: inWords(
      /Client session timed out, have not heard from server in (?<silentMs>\d+)\s*ms(?: for session ?id )?/,
      `(?:${id})?`,
    ),
  },
  {
    kind: 'connected',
    words: inWords(
      /[Ss]ession establishment complete on server .*?session ?[Ii]d ?= ?/,
      id,
      /, negotiated timeout ?= ?(?<timeoutMs>\d+)/,
    ),
  },
  { kind: 'connected', words: /[Ss]ession establishment complete(?:.*negotiated timeout ?= ?(?<timeoutMs>\d+))?/ },
  { kind: 'expired', words: inWords(/Unable to reconnect to ZooKeeper service, session /, id, / has expired/) },
  { kind: 'failed', words: inWords(/Unable to read additional data from server session ?id /, id), why: 'hungUp' },
  { kind: 'failed', words: inWords(/channel for session ?id /, id, / is lost/), why: 'hungUp' },
  {
    kind: 'failed',
    words: inWords(/Session /, id, / for server .*(?:[Cc]losing socket connection|unexpected error)/),
  },
  { kind: 'failed', words: /Socket error occurred: / },
  {
    kind: 'clientCreated',
    words: /Initiating client connection, (?:connectString|host)=(?<servers>\S+) sessionTimeout=(?<askedMs>\d+)/,
  },
  { kind: 'connecting', words: /Opening socket connection to server/ },
  { kind: 'handshake', words: /Socket connection established(?:,| to )/ },
  {
    kind: 'failed',
    words: /SASL authentication (?:with Zookeeper Quorum member )?failed|KeeperErrorCode = AuthFailed/,
    isAttempt: true,
  },
  { kind: 'closed', words: inWords(/Session: /, id, / closed/) },
  {
    kind: 'znodeCreated',
    words: inWords(
      /Reading reply session ?id: ?/,
      id,
      /, packet:: .*header:: \d+,(?:1|15) .*,[13] +response:: '(?<path>\/[^\s,]+)/,
    ),
  },
  { kind: 'active', words: inWords(/(?:Reading reply|Got ping response for|Got notification) session ?id: ?/, id) },
  // What people copy of these lines.
  { kind: 'timedOut', words: /not heard from server in (?<silentMs>\d+)\s*ms/ },
  { kind: 'failed', words: /likely server has closed socket/, why: 'hungUp' },
  // Curator.
  {
    kind: 'gaveUp',
    words:
      /Session timeout has elapsed while SUSPENDED.*Elapsed ms: (?<silentMs>\d+).*session timeout ms: (?<timeoutMs>\d+)/,
  },
  { kind: 'gaveUp', words: /Session timeout has elapsed while SUSPENDED/ },
  { kind: 'expired', words: /Session expired event received/ },
  { kind: 'failed', words: /State change: SUSPENDED/ },
  { kind: 'expired', words: /State change: LOST/ },
  { kind: 'connected', words: /State change: (?:RE)?CONNECTED/ },
  {
    kind: 'failed',
    why: 'silent',
    words:
      /Connection attempt unsuccessful after|Connection timed out for connection string|Timed out waiting (?:for connection while in state|to connect to ZooKeeper)|KazooTimeoutError: Connection time-out|zk: (?:could not connect to a server|no server)/,
    isAttempt: true,
    isSecondhand: true,
  },
  { kind: 'znodeCreated', words: /setNode with id: .*newValue: (?<path>\/\S+)/ },
  // kazoo.
  {
    kind: 'failed',
    words: /[Cc]onnection dropped: outstanding heartbeat ping not received/,
    why: 'silent',
    isOnTime: true,
  },
  { kind: 'failed', words: /[Cc]onnection dropped: socket connection broken/, why: 'hungUp' },
  { kind: 'failed', words: /Connection dropped: (?:socket |invalid server)|kazoo.*Connection dropped/ },
  { kind: 'failed', words: /Connection time-out: /, why: 'silent', isAttempt: true },
  { kind: 'failed', words: /Zookeeper connection lost/ },
  { kind: 'connected', words: /Zookeeper connection established, state: CONNECTED/ },
  { kind: 'expired', words: /kazoo.*Session has expired\s*$|state: EXPIRED_SESSION/ },
  { kind: 'expired', words: /^\W*(?:WARN(?:ING)?\W+)?Session has expired\s*$/, isSecondhand: true },
  { kind: 'closed', words: /Zookeeper session (?:closed|lost), state: CLOSED/ },
  { kind: 'failed', words: /AUTH_FAILED closing|state: AUTH_FAILED/, isAttempt: true },
  { kind: 'connecting', words: /\bConnecting to \S+\(\S+\):\d+|kazoo.*Connecting to / },
  { kind: 'active', words: /[Ss]ession created, session_id: (?<session>-?\d{9,19})/ },
  { kind: 'active', words: /negotiated session timeout: (?<timeoutMs>\d+)/ },
  { kind: 'znodeCreated', words: /Received response\(xid=\d+\): u?'(?<path>\/[^']+)'/ },
  // The C client, and what is built on it.
  { kind: 'failed', words: /connection to \S+ timed out \(exceeded timeout by (?<lateMs>\d+)ms\)/, why: 'silent' },
  { kind: 'expired', words: inWords(/sessionId=/, id, / has expired/) },
  { kind: 'failed', words: /zk retcode=-?\d+|ZOO_ERROR@handle_socket_error_msg/ },
  { kind: 'handshake', words: /initiated connection to server/ },
  { kind: 'connecting', words: /Initiated connection to server/ },
  { kind: 'paused', words: /Exceeded deadline by (?<pausedMs>\d+)ms/ },
  { kind: 'closed', words: inWords(/Closing zookeeper sessionId=/, id) },
  // go-zookeeper.
  { kind: 'connected', words: /[Aa]uthenticated: id=(?<session>-?\d+), timeout=(?<timeoutMs>\d+)/ },
  {
    kind: 'expired',
    words: /authentication (?:failed|expired): .*session has been expired|session has been expired by the server/,
  },
  { kind: 'failed', words: /[Rr]ecv loop terminated: / },
  {
    kind: 'failed',
    words: /[Ff]ailed to connect to \S+:\d+: dial|[Aa]uthentication failed: (?:zk: |EOF|read |write )/,
    isAttempt: true,
  },
  // ClickHouse, which never takes up a session again.
  { kind: 'connected', words: /Connected to ZooKeeper at \S+ with session_id (?<session>-?\d+)/ },
  {
    kind: 'failed',
    why: 'silent',
    isOnTime: true,
    words:
      /(?:Operation timeout \(no response(?: in (?<silentMs>\d+) ms)?\)|Nothing is received in session timeout(?: of (?<timeoutMs>\d+) ms)?)/,
  },
  { kind: 'failed', words: /All connection tries failed while connecting to ZooKeeper/, isAttempt: true },
  { kind: 'expired', words: /ZooKeeper session has expired\. Switching/ },
  // Those that pass on what the library told them: ZooKeeper's own event, zkclient, Kafka, Go's and node's states, exceptions.
  {
    kind: 'connected',
    words: /state:SyncConnected type:None|state changed \(SyncConnected\)|StateHasSession\b|\bSYNC_CONNECTED\b/,
    isSecondhand: true,
  },
  {
    kind: 'failed',
    words:
      /state:Disconnected type:None|state changed \(Disconnected\)|StateDisconnected\b|Lost connection to ZooKeeper|(?:[Zz]oo[Kk]eeper|\bzk\b|[Cc]urator|[Cc]lient|[Cc]onnection)\b.{0,60}\b(?:DISCONNECTED|SUSPENDED)\b/,
    isSecondhand: true,
  },
  {
    kind: 'expired',
    words:
      /state:Expired type:None|state changed \(Expired\)|StateExpired\b|(?:[Zz]oo[Kk]eeper|\bzk\b|[Cc]urator|[Cc]lient state|[Cc]onnection state)\b.{0,60}\b(?:EXPIRED|LOST)\b|ZooKeeperClient.*Session expired|[Zz]oo[Kk]eeper session (?:has been )?expired|KeeperErrorCode = Session expired|SessionExpired(?:Error|Exception:)|SESSION_EXPIRED\[-112\]|Coordination::Exception: Session expired/,
    isSecondhand: true,
  },
  {
    kind: 'failed',
    words:
      /KeeperErrorCode = ConnectionLoss|exceptions\.ConnectionLoss|CONNECTION_LOSS\[-4\]|zk: connection closed|Coordination::Exception: Connection loss/,
    isSecondhand: true,
  },
  // Anybody who notices that time has passed: JVM, Hadoop, HBase, HikariCP, Akka.
  { kind: 'paused', words: /Detected pause in JVM or host machine.*pause of approximately (?<pausedMs>\d+)\s*ms/ },
  { kind: 'paused', words: /We slept (?<pausedMs>\d+)\s*ms instead of (?<usualMs>\d+)\s*ms/ },
  {
    kind: 'paused',
    usualMs: 30_000,
    words:
      /clock leap detected \(housekeeper delta=(?:(?<pausedMin>\d+)m)?(?:(?<pausedS>\d+)s)?(?:(?<pausedMs>\d+)ms)?/,
  },
  { kind: 'paused', words: /application threads were stopped: (?<pausedS>\d+[.,]\d+) seconds/ },
  { kind: 'paused', words: /\bGC\(\d+\) Pause .* (?<pausedMs>\d+[.,]\d+)ms/ },
  { kind: 'paused', words: /\[(?:Full )?GC .*real=(?<pausedS>\d+[.,]\d+) secs/ },
  {
    kind: 'paused',
    words:
      /heartbeat was delayed\. Previous heartbeat was sent \[(?<pausedMs>\d+)\] ms ago(?:, expected interval is \[(?<usualMs>\d+)\])?/,
  },
  // ZooKeeper's servers.
  { kind: 'serverExpired', words: inWords(/Expiring session /, id, /, timeout of (?<timeoutMs>\d+)ms exceeded/) },
  {
    kind: 'serverAccepted',
    words: inWords(/Established session /, id, / with negotiated timeout (?<timeoutMs>\d+) for /, serverOf),
  },
  {
    kind: 'serverAccepted',
    words: inWords(
      /Client attempting to (?:establish new|renew) session: session = /,
      id,
      /, .*timeout = (?<timeoutMs>\d+), /,
      serverOf,
    ),
  },
  { kind: 'serverAccepted', words: inWords(/Client attempting to renew session /, id, / at \/?(?<address>\S+:\d+)/) },
  {
    kind: 'serverClosed',
    words: inWords(
      /Unable to read additional data from client, .*address = \/?(?<address>[^\s,]+:\d+), session = /,
      id,
    ),
  },
  { kind: 'serverClosed', words: inWords(/Unable to read additional data from client session ?id /, id) },
  {
    kind: 'serverRefused',
    words:
      /Too many connections from \S+ - max is \d+|ZooKeeper ?[Ss]erver (?:is )?not running|Refusing session request for client/,
  },
  { kind: 'serverClosed', words: inWords(/Closed socket connection for /, serverOf, / which had session ?id /, id) },
  { kind: 'paused', words: /fsync-ing the write ahead log in .* took (?<pausedMs>\d+)\s*ms/ },
];

/** Why a connection failed, in the line that says so or in the exception below it. */
export const reasons: readonly (readonly [RegExp, ConnectionFailure['why']])[] = [
  [
    /SSLHandshake|SSLException|NotSslRecord|certificate|SaslException|AuthFailed|AUTH_FAILED|auth(?:entication)? failed\b(?!: (?:read|write|EOF|dial))/i,
    'denied',
  ],
  [/Packet len ?\d+ is out of range|Len error|jute\.maxbuffer/, 'tooLarge'],
  [/[Cc]onnection refused|ECONNREFUSED|errno=111\b|refused to accept/, 'refused'],
  [
    /[Nn]o route to host|[Nn]etwork (?:is )?unreachable|UnknownHost|UnresolvedAddress|[Nn]o such host|ENOTFOUND|EHOSTUNREACH|Name or service not known|errno=11[03]\b(?!\(Connection timed out)/,
    'unreachable',
  ],
  [/have not heard from server|i\/o timeout|[Tt]imed out\b|SocketTimeout|time-?out during/, 'silent'],
  [
    /server has closed socket|[Cc]onnection reset|[Bb]roken pipe|\bEOF\b|is lost|failed while (?:receiving|flushing)|connection broken/,
    'hungUp',
  ],
];

/** What a library said, and when. */
export interface LogMessage {
  atMs: number;
  kind: MessagePattern['kind'];
  isSecondhand: boolean;
  isAttempt: boolean;
  /** The line without its time, to be quoted. */
  text: string;
  why: ConnectionFailure['why'];
  session: string | undefined;
  timeoutMs: number | undefined;
  silentMs: number | undefined;
  lateMs: number | undefined;
  pausedMs: number | undefined;
  servers: number | undefined;
  address: string | undefined;
  path: string | undefined;
  /** How many more of the same came in a row and were left out. */
  repeats: number;
}

const nameless = (words: RegExp) => words.source.replace(/\(\?<\w+>/g, '(?:');
const anySaying = new RegExp(patterns.map(({ words }) => nameless(words)).join('|'));
/** Every saying has one of these in it, and most lines have none: they are found much faster. */
const hints =
  /ession|onnect|heard from|retcode|ZOO_E|CONNECT|SESSION|[Ss]tate\b|State[A-Z]|ocket|with id|xid|deadline|uthentic|terminated|[Tt]ime-?out|[Pp]ause|slept|clock leap|were stopped|GC |was delayed|fsync-ing|SUSPENDED|EXPIRED|LOST|running|Too many|zk: /;
/** @returns whether `saidIn` finds something in this text. */
export const mayBeMessage = (text: string) => hints.test(text) && anySaying.test(text);
const mostQuoted = 300;

/** A copy: a part of a string would keep the whole piece of the file in memory. */
export const quoted = (text: string) => ` ${text.trim().slice(0, mostQuoted)}`.slice(1);

/** @param text a line without its time. */
export function parseMessage(text: string, atMs: number): LogMessage | undefined {
  for (const { kind, words, why, isOnTime, usualMs = 0, isAttempt = false, isSecondhand = false } of patterns) {
    const groups = words.exec(text);
    if (!groups) continue;
    const facts: Record<string, string | undefined> = groups.groups ?? {};
    const number = (name: string) => (facts[name] === undefined ? undefined : Number(facts[name].replace(',', '.')));
    const [minutes = 0, seconds = 0, ms = 0] = ['pausedMin', 'pausedS', 'pausedMs'].map(number);
    const pausedMs = 60_000 * minutes + 1000 * seconds + ms - (number('usualMs') ?? usualMs);
    return {
      atMs,
      kind,
      isSecondhand,
      isAttempt,
      text: quoted(text),
      why: why ?? reasonIn(text),
      session: facts['session'] === undefined ? undefined : hexOf(facts['session']),
      timeoutMs: number('timeoutMs') ?? number('askedMs'),
      silentMs: number('silentMs'),
      lateMs: isOnTime ? 0 : number('lateMs'),
      pausedMs: kind === 'paused' ? pausedMs : undefined,
      servers: facts['servers']?.split(',').length,
      address: facts['address'] === undefined ? undefined : quoted(facts['address']),
      path: facts['path'] === undefined ? undefined : quoted(facts['path']),
      repeats: 0,
    };
  }
  return undefined;
}

export function reasonIn(text: string): ConnectionFailure['why'] {
  return reasons.find(([words]) => words.test(text))?.[1] ?? 'unknown';
}

/** ZooKeeper's servers write ids in hex; Go, Python and ClickHouse in decimal, perhaps as signed numbers. */
function hexOf(session: string): string {
  return `0x${BigInt.asUintN(64, BigInt(session)).toString(16)}`;
}
