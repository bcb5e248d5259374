import { randomUUID } from 'node:crypto';
import { Agent, request, type ServerResponse, type IncomingMessage } from 'node:http';
import type { Typed } from '../../trace/record.ts';
import { listenOnLoopback, sendAndClose } from '../wire/loopback-http.ts';

/** A message in flight: its sender, its recipient, and the record of the send. */
export interface Envelope {
  from: string;
  to: string;
  message: Typed;
  sent: number;
}

interface EndpointListener {
  onRequest(envelope: Envelope): void;
  onResponse(envelope: Envelope): void;
  /** A request's connection broke, so no response will come. The caller notices that by its own timeout. */
  onLost(): void;
}

/** Source: RFC 6585, section 4. */
const tooManyRequests = 429;

const refusal = { status: 403, body: { error: 'this port is internal to a run of zootrope' } };

/**
 * A real HTTP endpoint for one actor, on a free loopback port. Messages to the actor are POSTs, and its messages back
 * are the responses.
 */
export async function httpEndpoint(listener: EndpointListener) {
  const open = new Map<string, ServerResponse>();
  const agent = new Agent({ keepAlive: true });

  // Any program on this machine can reach the port, but only the run knows this path.
  const path = `/${randomUUID()}`;
  const server = await listenOnLoopback(0, (incoming, response) => {
    if (incoming.url !== path) return void sendAndClose(refusal, incoming, response);
    readEnvelope(incoming, (envelope) => {
      open.set(String(envelope.message['call']), response);
      listener.onRequest(envelope);
    });
  });

  return {
    /** Posts a message to the endpoint. The response goes to `onResponse`. */
    request(envelope: Envelope): void {
      const outgoing = request(server.url + path, { method: 'POST', agent }, (response) =>
        readEnvelope(response, listener.onResponse),
      );
      outgoing.on('error', listener.onLost);
      outgoing.end(JSON.stringify(envelope));
    },
    /** Answers the call that `message.call` names. */
    respond(envelope: Envelope): void {
      const { call, type, retryAfterMs } = envelope.message;
      const response = open.get(String(call));
      if (!response) return;
      open.delete(String(call));
      response.statusCode = type === 'throttled' ? tooManyRequests : 200;
      if (type === 'throttled') response.setHeader('Retry-After', Math.ceil(Number(retryAfterMs) / 1000));
      response.end(JSON.stringify(envelope));
    },
    async close(): Promise<void> {
      agent.destroy();
      await server.close();
    },
  };
}

function readEnvelope(incoming: IncomingMessage, onEnvelope: (envelope: Envelope) => void): void {
  let body = '';
  incoming.setEncoding('utf8').on('data', (chunk: string) => (body += chunk));
  incoming.on('end', () => onEnvelope(JSON.parse(body) as Envelope));
}
