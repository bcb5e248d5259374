import { once } from 'node:events';
import { Agent, createServer, request, type ServerResponse, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Typed } from '../../trace/record.ts';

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

/**
 * A real HTTP endpoint for one actor, on a free loopback port. Messages to the actor are POSTs, and its messages back
 * are the responses.
 */
export async function httpEndpoint(listener: EndpointListener) {
  const open = new Map<string, ServerResponse>();
  const agent = new Agent({ keepAlive: true });

  // A server that closes idle connections can do so just as the agent reuses one, which loses the request.
  const server = createServer({ keepAliveTimeout: 0 }, (incoming, response) => {
    readEnvelope(incoming, (envelope) => {
      open.set(String(envelope.message['call']), response);
      listener.onRequest(envelope);
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;

  return {
    /** Posts a message to the endpoint. The response goes to `onResponse`. */
    request(envelope: Envelope): void {
      const outgoing = request({ host: '127.0.0.1', port, method: 'POST', path: '/call', agent }, (response) =>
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
      server.closeAllConnections();
      server.close();
      await once(server, 'close');
    },
  };
}

function readEnvelope(incoming: IncomingMessage, onEnvelope: (envelope: Envelope) => void): void {
  let body = '';
  incoming.setEncoding('utf8').on('data', (chunk: string) => (body += chunk));
  incoming.on('end', () => onEnvelope(JSON.parse(body) as Envelope));
}
