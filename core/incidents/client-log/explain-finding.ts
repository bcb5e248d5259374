/** What each kind of finding means. */
import { formatLongDuration } from '../../text/duration.ts';

/** What the lines of a finding give. */
export interface FindingDetails {
  /** The largest length, duration or limit that they give; 0 if they give none. */
  amount: number;
  /** The address or zxid that they are about. */
  subject: string | undefined;
  /** Whether some of them are about another subject. */
  isMixed: boolean;
}

type Details = FindingDetails & { count: number; atMs: number; lastMs: number; text: string };

interface Meaning {
  /**
   *   closes   it closes a client's connection, so it explains a hang-up at that time
   *   stalls   the server stops answering for `amount` milliseconds
   *   minor    often harmless, so it is mentioned only if the log shows nothing else
   */
  effect?: 'closes' | 'stalls' | 'minor';
  says: (finding: Details) => string;
}

const restartClients = 'Such a client is refused until it is restarted, or creates a new ZooKeeper handle.';

/** The most telling first. */
const table = {
  xidOverflow: {
    effect: 'closes',
    says: () =>
      'The client ended its own session because its request counter (XID) overflowed. It needs a new session.',
  },
  emptyServer: {
    effect: 'closes',
    says: ({ subject }) =>
      `The server refused a client because it is behind: the client has seen zxid ${subject}, and the server has no data at all (zxid 0x0). It has lost its data directory, or is a new server at the old address. Unless it gets the data from other servers, waiting won’t help. ${restartClients}`,
  },
  serverBehind: { effect: 'closes', says: explainBehind },
  cannotLoad: { says: ({ text }) => `The server couldn’t load its data from disk: “${text}”.` },
  diskFull: { says: () => 'ZooKeeper couldn’t write to its disk: no space was left.' },
  unimplemented: {
    effect: 'closes',
    says: () =>
      'The server doesn’t support a request that the client sent (Unimplemented), and may close the connection over it. Possible causes include a server that is older than the client library, such as 3.4 with Curator 3 or later, and TTL znodes without extendedTypesEnabled.',
  },
  loginRequired: {
    effect: 'closes',
    says: () =>
      'The server requires authentication, such as SASL, and closed the session because the client hadn’t logged in. Reconnecting won’t help: check the client’s credentials.',
  },
  loginFailed: {
    effect: 'closes',
    says: ({ text }) => `Authentication failed: “${text}”. Check the credentials and SASL settings on both sides.`,
  },
  tlsOnOneSide: {
    effect: 'closes',
    says: () =>
      'One side expected TLS and received unencrypted bytes. Check the port and whether both sides have TLS enabled; a plain health check looks the same.',
  },
  tlsFailed: {
    effect: 'closes',
    says: ({ text }) => `The TLS handshake failed: “${text}”. Check the certificates and TLS settings on both sides.`,
  },
  largeRequest: {
    effect: 'closes',
    says: ({ amount }) =>
      `A request of ${amount} bytes was larger than the server’s jute.maxbuffer allows, so the server closed the connection. The same request will fail every time.`,
  },
  largeResponse: {
    effect: 'closes',
    says: ({ amount }) =>
      `A response of ${amount} bytes was larger than the client’s limit (jute.maxbuffer in Java), so the client closed the connection. The same request will fail every time.`,
  },
  foreignServer: {
    effect: 'closes',
    says: ({ amount }) =>
      `The client received ${describeBytes(amount)}. Check that its address and port are ZooKeeper’s, and whether that port needs TLS.`,
  },
  tooManyConnections: {
    effect: 'closes',
    says: ({ subject, amount, isMixed }) =>
      `The server refused connections from ${isMixed ? `several addresses, such as ${subject}` : subject}: it allows ${amount} from one address (maxClientCnxns).`,
  },
  readOnly: {
    effect: 'closes',
    says: () =>
      'The server was in read-only mode, without a quorum, and refused a client that doesn’t accept that mode.',
  },
  slowDisk: {
    effect: 'stalls',
    says: ({ amount, count }) =>
      `The server’s disk was slow: syncing its transaction log took ${count > 1 ? 'up to ' : ''}${formatLongDuration(amount)}. Writes wait for that, so clients and other servers can time out.`,
  },
  serverPaused: {
    effect: 'stalls',
    says: ({ amount, count }) =>
      `The server’s process was paused for ${count > 1 ? 'up to ' : ''}${formatLongDuration(amount)}, by its own pause detector.`,
  },
  peerUnreachable: {
    says: ({ subject, isMixed }) =>
      `The server couldn’t reach ${isMixed ? 'other servers, such as' : 'another server at'} ${subject} for an election. Possible causes include a server that is down or still starting, a wrong address, and the network.`,
  },
  leaderLost: { says: () => 'The server lost its connection to the leader. The leader’s log may say why.' },
  followerLost: { says: () => 'The leader lost its connection to a follower. The follower’s log may say why.' },
  electionWaiting: {
    says: () =>
      'The server timed out waiting for votes in an election. A few timeouts are normal while servers start, but it serves nobody until a quorum agrees.',
  },
  peerLost: {
    effect: 'minor',
    says: ({ subject }) =>
      `The server’s election connection to server ${subject} ended. Either may have stopped or been cut off.`,
  },
  notServing: {
    effect: 'closes',
    says: () => 'The server was up but not serving requests: it had no quorum, or was starting or stopping.',
  },
  waitedTooLittle: {
    says: ({ amount }) =>
      `The client’s own timeout of ${amount} ms ran out before a server could answer. Check its unit: the library takes milliseconds.`,
  },
  gaveUpWaiting: { says: ({ text }) => `The program gave up waiting for a connection to ZooKeeper: “${text}”.` },
  foreignClient: {
    says: ({ amount }) => `The server’s client port received ${describeBytes(amount)}, and it closed that connection.`,
  },
  loginSkipped: {
    effect: 'minor',
    says: () =>
      'The client’s SASL configuration failed, and it went on without authentication. That matters only if the server or your program requires a login.',
  },
  clientLeft: {
    effect: 'minor',
    says: () =>
      'A client closed its connection to the server. The server’s log doesn’t say why: possible causes include a client that exited or timed out, and a health check.',
  },
} satisfies Record<string, Meaning>;

export type FindingKind = keyof typeof table;
export const meanings: Readonly<Record<FindingKind, Meaning>> = table;

/** A server that is catching up is behind for seconds. */
const catchUpMs = 60_000;

function explainBehind({ subject, atMs, lastMs, isMixed, count }: Details): string {
  const refused = `The server refused a client because it is behind: the client has seen zxid ${subject}, and the server’s data is older.`;
  const lost = 'has lost data, was restored from a backup, or belongs to another ensemble';
  // A few refusals of different zxids, far apart, may each have passed at once.
  const isSporadic = isMixed && lastMs - atMs > (count - 1) * catchUpMs;
  if (lastMs - atMs > catchUpMs && !isSporadic)
    return `${refused} It still did so after ${formatLongDuration(lastMs - atMs)}, so most likely it ${lost}. ${restartClients}`;
  return `${refused} That passes if the server is only catching up. If it goes on, the server probably ${lost}, and the client has to be restarted.`;
}

/** @param length the first four bytes of another protocol, read as the length of a frame. */
function describeBytes(length: number): string {
  const bytes = [24, 16, 8, 0].map((shift) => (length >>> shift) & 0xff);
  const text = String.fromCharCode(...bytes);
  const misread = `the “length” ${length} is`;
  if (/^(?:GET |PUT |POST|HEAD|OPTI|DELE|CONN|PRI |HTTP)$/.test(text))
    return `HTTP instead of ZooKeeper’s protocol (${misread} the letters “${text}”)`;
  if (bytes[0]! >= 0x14 && bytes[0]! <= 0x17 && bytes[1] === 3)
    return `TLS where it expected unencrypted bytes (${misread} the start of a TLS record)`;
  const what = /^[ -~]{4}$/.test(text) ? `the letters “${text}”` : 'unlikely to be a real one';
  return `bytes that don’t look like the start of a ZooKeeper message (${misread} ${what})`;
}
