/** Why a server gives us no session. Says only what the server has shown. */

import { Duplex } from 'node:stream';
import { connect } from 'node:tls';
import { connectionLimit } from '../../zk/connection-limit.ts';
import type { ServerAddress } from './servers.ts';
import { ask } from './socket.ts';

/** An attempt to get a session from one server. */
export interface FailedAttempt {
  why: string;
  /**
   * `hungUp`: the server accepted the connection, and it ended before ZooKeeper's handshake.
   * `misconfigured`: the TLS settings of the two sides don't fit, so another attempt would fail as well.
   */
  kind: 'hungUp' | 'misconfigured' | 'other';
}

/** How long each question waits for its answer. */
const answerWithinMs = 1000;

/** More than any answer that we read. */
const maxAnswerBytes = 4096;

/**
 * A server hangs up without a word when it is read-only, has no quorum or disagrees about TLS. `srvr`, the one
 * four-letter word that every server allows, and a TLS hello tell these apart.
 *
 * Limitation: where a name has several addresses, the answer is that of the first one that accepts a connection.
 */
export async function diagnose(server: ServerAddress, attempt: FailedAttempt): Promise<FailedAttempt> {
  if (attempt.kind !== 'hungUp') return attempt;
  const { status, tlsMismatch, isLate } = await askStatus(server);
  if (status !== undefined) return { ...attempt, why: status };
  const why = tlsMismatch ?? (await wrongKindOfPort(server));
  if (why === undefined) return (await closesUnasked(server)) ? { ...attempt, why: atLimit } : attempt;
  // A slow server may yet turn out to take both kinds of connection on this port.
  return { why, kind: isLate ? 'hungUp' : 'misconfigured' };
}

const atLimit = `it closes every new connection at once, as ZooKeeper does at ${connectionLimit}, or a proxy without a server`;

/** Otherwise a server waits for the client to speak first. */
async function closesUnasked({ tls: _, ...plain }: ServerAddress): Promise<boolean> {
  const { bytes, isLate } = await ask(plain, '', answerWithinMs, 1);
  return !isLate && bytes.length === 0;
}

async function wrongKindOfPort({ tls, ...plain }: ServerAddress): Promise<string | undefined> {
  const [hasTls, { status }] = await Promise.all([speaksTls(plain), askStatus(plain)]);
  const hasPlain = status !== undefined;
  if (!tls && hasTls && !hasPlain) return 'this port expects TLS: use the option tls, or --tls';
  if (tls && hasPlain && !hasTls) return 'this port does not speak TLS: use the server’s secureClientPort';
  return undefined;
}

async function askStatus(server: ServerAddress) {
  // With the newline it is as long as a TLS record's header, so a TLS port hangs up instead of waiting for more.
  const answer = await ask(server, 'srvr\n', answerWithinMs, maxAnswerBytes);
  return { ...answer, status: describeStatus(answer.bytes.toString()) };
}

/** @returns the server's last transaction, or undefined unless it says that it is serving writes. */
export async function askProgress(server: ServerAddress): Promise<{ zxid: number; isStandalone: boolean } | undefined> {
  const status = (await askStatus(server)).bytes.toString();
  const zxid = /^Zxid: (0x[\da-f]+)$/m.exec(status)?.[1];
  const mode = /^Mode: (standalone|leader|follower|observer)$/m.exec(status)?.[1];
  return zxid && mode ? { zxid: Number(zxid), isStandalone: mode === 'standalone' } : undefined;
}

/** @returns undefined unless it is ZooKeeper's answer to `srvr`. */
function describeStatus(status: string): string | undefined {
  if (/^(READ-ONLY mode|Mode: read-only)/m.test(status))
    return 'it is in read-only mode, which a server enters when it has no quorum; zootrope does not support read-only sessions';
  if (status.includes('not currently serving requests'))
    return 'it is running but not serving requests: it has no quorum, or is still starting';
  if (/^Mode: /m.test(status))
    return `it says that it is serving, but closed the connection; it may be at ${connectionLimit}, and its log may say why`;
  return undefined;
}

const tlsRecord = { alert: 21, handshake: 22 };
const serverHello = 2;

/** Whether it answers a hello as a TLS server does, even if only to refuse it. The handshake is never completed. */
async function speaksTls(server: ServerAddress): Promise<boolean> {
  const { bytes } = await ask(server, await clientHello(), answerWithinMs, 6);
  const [record, major, , , , message] = bytes;
  return major === 3 && (record === tlsRecord.alert || (record === tlsRecord.handshake && message === serverHello));
}

/** The first bytes that Node's TLS client sends. */
function clientHello(): Promise<Buffer> {
  return new Promise((resolve) => {
    const socket = new Duplex({
      read() {},
      write(hello: Buffer, _encoding, done) {
        resolve(hello);
        done();
        setImmediate(() => client.destroy());
      },
    });
    const client = connect({ socket });
  });
}
