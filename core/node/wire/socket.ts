/** Sockets to a server, with or without TLS. */
import { connect, type Socket, type TcpNetConnectOpts } from 'node:net';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { printable } from '../../text/printable.ts';
import type { ServerAddress } from './servers.ts';

/** @param onReady is called when it may be written to: with TLS, once the server's certificate is verified. */
export function openSocket(
  { host, port, tls, onSocket }: ServerAddress,
  onReady: () => void,
  options: Pick<TcpNetConnectOpts, 'lookup' | 'onread'> = {},
): Socket {
  const target = { host, port, ...options };
  const socket = tls ? connectTls({ ...target, ...tls.connection }, onReady) : connect(target, onReady);
  onSocket?.(socket);
  return socket.setNoDelay();
}

interface SocketError extends Error {
  code?: string;
  /** OpenSSL's, without the location that its message has. */
  reason?: string;
}

/** @returns one line. */
export function describeError({ code = '', reason, message }: SocketError): string {
  if (code.startsWith('ERR_SSL_')) return `TLS failed: ${reason ?? code}`;
  // The error for several addresses has no message.
  return message.trim() || code;
}

/** @returns why the two sides' TLS settings don't fit, or undefined if the error doesn't show that. */
export function tlsMismatch({ tls }: ServerAddress, socket: Socket, error: SocketError): string | undefined {
  if (!tls) return undefined;
  if (tls.connection.rejectUnauthorized && (socket as Partial<TLSSocket>).authorizationError)
    return error.code === 'ERR_TLS_CERT_ALTNAME_INVALID'
      ? `its certificate is for another name: ${printable(error.reason ?? error.message)
          .replace(/\s+/g, ' ')
          .trim()}`
      : `its certificate is not trusted: ${error.message}${isIssuerUnknown(error) ? '; pass its authority as tls.ca or --ca' : ''}`;
  if (/ALERT_PROTOCOL_VERSION|UNSUPPORTED_PROTOCOL/.test(error.code ?? ''))
    return 'it supports none of the TLS versions that the client allows';
  const alert = /alert ((bad|unsupported) certificate|certificate \w+|unknown ca)/.exec(error.message)?.[1];
  if (alert === undefined) return undefined;
  return tls.hasCertificate
    ? `it rejected the client certificate: ${alert}`
    : 'it requires a client certificate: pass tls.cert and tls.key, or --cert and --key';
}

function isIssuerUnknown({ code = '' }: SocketError): boolean {
  return /SELF_SIGNED|UNABLE_TO_(GET_ISSUER|VERIFY_LEAF)/.test(code);
}

interface Answer {
  /** What the server sent until it hung up, had sent enough, or the time was up. */
  bytes: Buffer;
  isLate: boolean;
  tlsMismatch?: string | undefined;
}

/** Sends one question, such as a four-letter word, on a connection of its own. */
export function ask(
  server: ServerAddress,
  question: string | Buffer,
  withinMs: number,
  enoughBytes = Infinity,
): Promise<Answer> {
  return new Promise((resolve) => {
    const answer: Answer = { bytes: Buffer.alloc(0), isLate: false };
    const socket = openSocket(server, () => socket.write(question));
    const timer = setTimeout(() => {
      answer.isLate = true;
      socket.destroy();
    }, withinMs);
    socket.on('data', (bytes: Buffer) => {
      answer.bytes = Buffer.concat([answer.bytes, bytes]);
      if (answer.bytes.length >= enoughBytes) socket.destroy();
    });
    socket.on('error', (error) => {
      answer.tlsMismatch ??= tlsMismatch(server, socket, error);
      socket.destroy();
    });
    socket.on('close', () => {
      clearTimeout(timer);
      resolve(answer);
    });
  });
}
