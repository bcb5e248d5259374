import type { IncomingMessage } from 'node:http';
import { readBody } from '../../wire/loopback-http.ts';
import { asksForStream } from '../http-answer.ts';
import { withoutBody, type RequestLog, type ServiceRequest } from '../request-log.ts';

export const largestBodyMb = 16;

/** More than the length of `"stream" : true`, which may be split between two pieces of a body. */
const overlapLength = 32;

interface ReadRequest {
  /** It has its body if that was needed. */
  request: ServiceRequest;
  /** It has its body if the log had room. */
  logged: ServiceRequest;
  wantsStream: boolean;
  hasBody: boolean;
}

/** Discards a body that nobody can read, since thousands may arrive at once. @returns undefined if the body is too large. */
export async function readRequest(
  message: IncomingMessage,
  log: RequestLog,
  needsBody: boolean,
): Promise<ReadRequest | undefined> {
  const isStreamIn = (text: string): boolean => asksForStream(message.url!, message.headers.accept, text);
  const pieces: Buffer[] = [];
  const seen = { wantsStream: isStreamIn(''), overlap: '', fitsLog: true };
  const fits = await readBody(message, largestBodyMb, (piece) => {
    const text = seen.overlap + piece.toString();
    seen.wantsStream ||= isStreamIn(text);
    seen.overlap = text.replace(/\s{2,}/g, ' ').slice(-overlapLength);
    seen.fitsLog &&= log.reserve(piece.length);
    if (seen.fitsLog || needsBody) pieces.push(piece);
  });
  if (!fits) return undefined;
  const headers = Object.fromEntries(Object.entries(message.headers).map(([name, value]) => [name, value?.toString()]));
  const request = { method: message.method!, url: message.url!, headers, body: Buffer.concat(pieces).toString() };
  const logged = seen.fitsLog ? request : withoutBody(request);
  return { request: needsBody ? request : logged, logged, wantsStream: seen.wantsStream, hasBody: seen.overlap !== '' };
}
