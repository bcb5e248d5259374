// A box office. To book a seat, it locks the seat, charges the bank, and records the booking in ZooKeeper.
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { clientPresets, connect } from 'zootrope/client';

const { PORT, ZOOKEEPER = '127.0.0.1:2181', BANK, BUG } = process.env;

// Like Curator and kazoo, this client opens a new session when its session expires.
const zk = await connect(ZOOKEEPER, { name: 'shop', behaviour: clientPresets.curator5 });
if (!(await zk.exists('/seats'))) await zk.create('/seats');

/** A client learns whether it has lost its lock only when it is connected. BUG=1 ignores the answer. */
async function hasLost(lock: { signal: AbortSignal }): Promise<boolean> {
  if (zk.state !== 'connected') await new Promise((resolve) => zk.on('connected', resolve));
  return lock.signal.aborted && !BUG;
}

function charge(): Promise<Response> {
  return fetch(`${BANK}/charges`, { method: 'POST' }).catch(() => Response.error());
}

async function book(seat: string): Promise<string> {
  const lock = await zk.lock(`/locks/seat-${seat}`);
  try {
    if (await zk.exists(`/seats/${seat}`)) return 'Not booked: the seat is taken.';
    let payment = await charge();
    if (payment.status === 503 && !(await hasLost(lock))) payment = await charge();
    if (!payment.ok) return 'Not booked: the payment failed.';
    // A real shop would also refund the charge.
    if (await hasLost(lock)) return 'Not booked: the lock was lost.';
    await zk.create(`/seats/${seat}`, 'sold');
    return 'Booked.';
  } finally {
    await lock.release();
  }
}

async function respond(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const seat = /^\/seats\/(\d+)$/.exec(request.url ?? '')?.[1] ?? '1';
  const status = request.method === 'POST' ? await book(seat).catch(() => 'ZooKeeper is unavailable.') : '';
  response.setHeader('Content-Type', 'text/html').end(`<!doctype html>
<html lang="en">
<title>Box office</title>
<form method="post"><button>Book seat ${seat}</button></form>
<p role="status">${status}</p>`);
}

createServer((request, response) => void respond(request, response)).listen(Number(PORT), '127.0.0.1');
