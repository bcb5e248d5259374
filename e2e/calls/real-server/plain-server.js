/** A node:http server that shares no code with Zootrope. Its faults follow requests, not the clock, so a busy machine changes nothing. */
import { once } from 'node:events';
import { createServer } from 'node:http';

/**
 * @param behave gets each request's number and the server's actions.
 * @param body `answer` or `chunks`, as for tryCalls.
 */
export async function startPlainServer(behave, { answer, chunks }) {
  const counts = { requests: 0, charges: 0 };
  const keys = new Set();
  const sockets = new Set();

  function stop() {
    server.close();
    for (const socket of sockets) if (socket.writable) socket.resetAndDestroy();
  }

  function handle({ headers, socket }, response) {
    const sendJson = (status, value) =>
      response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(value));
    const beginStream = () => response.writeHead(200, { 'content-type': 'text/event-stream' }).write(chunks[0]);
    function beginJson() {
      const body = JSON.stringify(answer);
      response
        .writeHead(200, { 'content-type': 'application/json', 'content-length': body.length })
        .write(body.slice(0, 5));
    }
    function charge() {
      const key = headers['idempotency-key'];
      if (key === undefined || !keys.has(key)) counts.charges++;
      keys.add(key);
    }
    function succeed() {
      charge();
      if (!chunks) return void sendJson(200, answer);
      beginStream();
      response.end(chunks.slice(1).join(''));
    }
    const fail = (status) => sendJson(status, { error: { message: 'no' } });
    behave(++counts.requests, {
      charge,
      succeed,
      fail,
      beginJson,
      beginStream,
      stop,
      reset: () => socket.resetAndDestroy(),
    });
  }

  const server = createServer((request, response) => request.resume().on('end', () => handle(request, response)));
  server.on('connection', (socket) => sockets.add(socket));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { url: `http://127.0.0.1:${server.address().port}`, counts, stop };
}
