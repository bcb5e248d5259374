// A box office. To book a seat, it locks the seat, charges the bank, and records the booking in ZooKeeper.
import { createServer } from 'node:http';
import { clientPresets, connect } from 'zootrope/client';

const { PORT, ZOOKEEPER, BANK, BUG } = process.env;

// Like Curator and kazoo, this client opens a new session when its session expires.
const zk = await connect(ZOOKEEPER, { name: 'shop', behaviour: clientPresets.curator5 });
if (!(await zk.exists('/seats'))) await zk.create('/seats');

async function book(seat) {
  const lock = await zk.lock(`/locks/seat-${seat}`);
  try {
    if (await zk.exists(`/seats/${seat}`)) return 'Not booked: the seat is taken.';
    const payment = await fetch(`${BANK}/charges`, { method: 'POST' }).catch(() => undefined);
    if (!payment?.ok) return 'Not booked: the payment failed.';
    if (zk.state !== 'connected') await new Promise((resolve) => zk.on('connected', resolve));
    // The lock may have been lost during the payment. BUG=1 skips this check. A real shop would also refund the charge.
    if (!BUG && lock.signal.aborted) return 'Not booked: the lock was lost.';
    await zk.create(`/seats/${seat}`, 'sold');
    return 'Booked.';
  } finally {
    await lock.release();
  }
}

async function respond(request, response) {
  const seat = /^\/seats\/(\d+)$/.exec(request.url)?.[1] ?? '1';
  const status = request.method === 'POST' ? await book(seat).catch(() => 'ZooKeeper is unavailable.') : '';
  response.setHeader('Content-Type', 'text/html').end(`<!doctype html>
<html lang="en">
<title>Box office</title>
<form method="post"><button>Book seat ${seat}</button></form>
<p role="status">${status}</p>`);
}

createServer((request, response) => void respond(request, response)).listen(Number(PORT), '127.0.0.1');
