import type { ClientRequest } from 'node:http';
import type { Socket } from 'node:net';
import type { LineWriter, RecordedScope } from './line-writer.ts';

/**
 * Records the local port of each HTTP request, by which a server's record of the request can be matched to the try that sent it.
 *
 * @returns a function that stops it.
 */
export function followHttpRequests(recorder: LineWriter): () => void {
  const channels = process.getBuiltinModule('node:diagnostics_channel');
  /** A request may wait for a connection, and is then sent in the asynchronous context of another request. */
  const scopes = new WeakMap<object, RecordedScope>();
  const created = ({ request }: { request: object }) => void scopes.set(request, recorder.scope());

  function sent(scope: RecordedScope, { localPort: port }: Socket): void {
    if (port === undefined) return;
    const at = recorder.begin();
    recorder.write({ at, kind: 'request', port, ...recorder.mention(scope, at) });
  }

  const listeners = Object.entries({
    'undici:request:create': created,
    'undici:client:sendHeaders': ({ request, socket }: { request: object; socket: Socket }) =>
      sent(scopes.get(request) ?? {}, socket),
    'http.client.request.created': created,
    'http.client.request.start'({ request }: { request: ClientRequest }) {
      const scope = scopes.get(request) ?? recorder.scope();
      const { socket } = request;
      if (socket?.connecting) socket.prependOnceListener('connect', () => sent(scope, socket));
      else if (socket) sent(scope, socket);
    },
  }) as [string, (message: unknown) => void][];
  for (const [name, listener] of listeners) channels.subscribe(name, listener);
  return () => listeners.forEach(([name, listener]) => channels.unsubscribe(name, listener));
}
