import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { defectsOf } from '../../../pictures/fixtures/sequence-defects.ts';
import { designOf } from '../fixtures/design-of.ts';
import { barsOf, transcriptOf } from '../fixtures/transcript.ts';
import { designSequence } from './design-sequence.ts';

const folder = new URL('../fixtures/tasks/', import.meta.url);

/** What each diagram must show, in this order: parts of its rows, and then of its bars. */
const demands: Record<string, string[]> = {
  'assignee-as-lock': [
    'none (for Bot 1)',
    'none (for Bot 2)',
    'assign 58 to Bot 2',
    'already assigned (for Bot 2)',
    'comment',
    'is yours',
    'Waits 1 s',
    'loop 5 tries, backing off 2 s, 4 s',
    'failed after 5',
  ],
  'backoff-with-jitter': [
    'try 1',
    '503',
    'for 1 s +',
    'try 2',
    '503',
    'for 2 s +',
    'try 3',
    '503',
    'for 4 s +',
    'try 4',
    '200 OK',
  ],
  'breaker-with-fallback': [
    'Times out after 2 s',
    'no discount',
    '50% or more failed in 10 s',
    'Fails fast',
    '0.12 s',
    'Half-open',
    'case',
    'closes',
    'case',
    'opens for 30 s',
  ],
  'fencing-token': [
    'granted, token',
    'still the owner',
    'frozen for 30 s',
    'session expires',
    'granted, token',
    'accepted',
    'Wakes up',
    '[error]: refused',
    'mistaken: No heartbeats',
    'waits: lock /migration … granted',
  ],
  'group-membership': [
    'ingest-1 (ephemeral)',
    'watch fires',
    '[ingest-1]',
    'heartbeat, every',
    'Loses its connection',
    'deletes /cluster/members/ingest-1',
    'watch fires',
    'no children',
  ],
  'idempotency-lock': [
    'lock:m-5 if absent, TTL 5 s',
    'Sends the message',
    'retry->SMS API',
    'already set',
    '409',
    'TTL 24 h (for Sender)',
    'DEL lock:m-5',
    'TTL 5 s … DEL lock:m-5',
  ],
  'last-place': [
    '1 (for Mia)',
    '1 (for Noor)',
    '= 0 (for Mia)',
    '= 0 (for Noor)',
    'eligibility (3 s)',
    'Mia: you’re in',
    'Noor: you’re in !',
  ],
  'lease-takeover': [
    'every 2 s',
    'renew',
    'Crashes',
    'expires (TTL 15 s)',
    'Operator 2: granted',
    'held by Operator 2',
    'Stays a standby',
    'holds: Leader … Crashes',
  ],
  'retry-deadline': [
    '3 s timeout, 3 s apart, 10 s deadline',
    'try 1',
    'Times out after 3 s. Backs off for 3 s',
    'try 2',
    'Gives up: try 3',
    'Overall deadline',
    'Try 3 would',
  ],
  'saga-refund': [
    'Bus->Billing: TripRequested',
    'charge succeeds',
    'No room',
    'Compensation',
    'Bus->Trips',
    'the trip failed',
  ],
  'seat-hold': [
    'hold:show:3:seat:18 if absent, TTL 10 min',
    'case',
    'status: HELD',
    'within 10 minutes',
    'case',
    'not touched',
    'seat is taken',
  ],
  'sliding-window': [
    'POST /signin',
    'One atomic script',
    'case',
    'Edge->Accounts',
    '200 OK',
    'case',
    'count: 6',
    '[error]: 429',
  ],
  'stale-cache': [
    'uncommitted',
    'DEL price:4',
    'not found',
    'Postgres-->Viewer: 10',
    'SET price:4 = 10',
    'COMMIT',
    'Redis-->Viewer: 10',
    'price:4 expires',
  ],
  'unique-key': [
    'Commits row 1',
    '(lost)',
    'try 2 of 2',
    'case Before',
    'row 2 for R1 !',
    'case After',
    'Conflict',
    'SELECT',
    'review 1',
  ],
  'virtual-ip': [
    'every 2 s',
    'renew',
    'ARP',
    'Dies',
    'expires (TTL 5 s)',
    'edge-2: granted',
    'held by edge-2',
    'is at edge-2',
    'Router->edge-2: traffic',
  ],
};

test.each(readdirSync(folder))('%s shows what its task demands', async (file) => {
  const { cases, findings } = await designOf(readFileSync(new URL(file, folder), 'utf8'));
  const diagram = designSequence(cases.map(({ asWritten }) => asWritten));
  expect(findings).toEqual([]);
  expect(diagram.rows.filter(({ line }) => !line)).toEqual([]);
  expect([308, 600, 740].flatMap((width) => defectsOf(diagram, width))).toEqual([]);
  let rest = [...transcriptOf(diagram), ...barsOf(diagram)].join('\n');
  for (const demand of demands[file.replace('.js', '')]!) {
    expect(rest).toContain(demand);
    rest = rest.slice(rest.indexOf(demand) + demand.length);
  }
});
