/** Which endings are recorded, and which lines of the server's log each run shows. */
import { sessionsOf } from '../../../core/analysis/facts/sessions.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { LogQuote } from '../../../lessons/kit/source/finished/recorded-take.ts';
import type { LogLine } from './server-log.ts';

/** The first matching line after the previous quote and after `fromMs`. With `toMs`, the last one before then. */
type QuoteRule = [who: string, pattern: RegExp, says: string, period?: { fromMs?: number; toMs?: number }];

const expiry = /^Expiring session/;
const ephemeralDeletion = /^Deleting ephemeral/;
const connection = /^Established session/;
const request = (type: string): RegExp => new RegExp(`^Processing .* type:${type}`);
const anyRequest = request('');
const create = request('create2? .* txntype:\\d');
const failedCreate = request('create2? .* txntype:-1');
const deletion = request('delete');
const listing = request('getChildren');
const ping = request('ping');

const anaExpires: QuoteRule = ['ana', expiry, 'Ana’s session expires'];
const anaReleases: QuoteRule = ['ana', deletion, 'Ana releases the lock'];
const boIsFirst: QuoteRule = ['bo', listing, 'Bo looks, and is first in line'];
const boLeaves: QuoteRule = ['bo', deletion, 'Bo leaves the line'];
const takeover: QuoteRule[] = [anaExpires, ['ana', ephemeralDeletion, 'Her znode goes with it'], boIsFirst];
const lastHeard: QuoteRule = ['ana', anyRequest, 'Ana’s last request before the cut', { toMs: 8000 }];
const restart: QuoteRule = ['ana', failedCreate, 'Ana’s new session fails to create the znode', { fromMs: 9000 }];
const oldZnode: QuoteRule = ['ana', ephemeralDeletion, 'The znode goes with her old session'];
const priceChange: QuoteRule = ['bo', request('setData'), 'Bo changes the price'];
const inTurn: QuoteRule[] = [
  ['ana', create, 'Ana takes the lock', { toMs: 4000 }],
  anaReleases,
  ['bo', create, 'Only then does Bo take it'],
];
const polling: QuoteRule[] = [
  ['worker-30', listing, 'The last worker’s first read, after a queue that we add to slow the server'],
  ['shop', listing, 'The shop’s next read'],
];

/** By lesson and variant. The other lessons need control of the server, or have a run that doesn't use it. */
export const quoteRules: Record<string, Record<string, QuoteRule[]>> = {
  'dead-holder': {
    hung: [
      ['bo', request('getData'), 'Bo watches Ana’s znode'],
      ['ana', ping, 'Ana hangs, but sends a heartbeat', { toMs: 32_000 }],
      ['ana', ping, 'She still does, ten minutes later', { toMs: 601_000 }],
    ],
    'work-timeout': [anaReleases, boIsFirst],
  },
  session: {
    'busy-kazoo': [lastHeard, anaExpires, ['ana', ephemeralDeletion, 'She is off the list']],
    'one-at-a-time': [lastHeard, ['ana', connection, 'Another server resumes the same session']],
  },
  registration: {
    'as-written': [restart, ['ana', expiry, 'Her old session expires'], oldZnode],
    corrected: [restart, oldZnode, ['ana', create, 'Her new session creates it']],
  },
  'lost-watch': {
    'as-written': [anaExpires, priceChange, ['ana', anyRequest, 'Ana’s next request is only a heartbeat']],
    corrected: [anaExpires, priceChange, ['ana', request('getData'), 'Ana’s new session reads it']],
  },
  'build-a-lock': {
    'as-written': [anaExpires, ['bo', failedCreate, 'Bo’s create still fails', { toMs: 24_000 }]],
    'next-in-line': takeover,
  },
  'lock-recipe': {
    'as-written': [boLeaves, ['cleo', deletion, 'Cleo is done already'], anaReleases],
    corrected: [
      ['cleo', listing, 'Cleo looks again', { fromMs: 4000 }],
      anaReleases,
      ['cleo', deletion, 'Cleo is done'],
    ],
  },
  'orphan-lock': {
    'as-written': [
      ['bo', connection, 'Bo resumes his session', { fromMs: 6000 }],
      anaReleases,
      ['bo', ping, 'His heartbeats keep the orphan alive', { toMs: 60_000 }],
    ],
    corrected: [
      ['bo', connection, 'Bo resumes his session', { fromMs: 6000 }],
      ['bo', deletion, 'His second delete arrives'],
      anaReleases,
    ],
  },
  'two-holders': { 'as-written': takeover, corrected: takeover },
  'runs-twice': { 'as-written': inTurn, keyed: inTurn },
  'leader-election': { numbered: takeover, announced: takeover },
  'kazoo-retry': { pool: polling, 'pool-timeout': polling },
};

/** Empty fields, counters and the client's address. */
const noise = /^Processing request:: | (cxid:\S+|zxid:0xf{15}e|txntype:unknown|reqpath:n\/a|for client \S+)/g;

/** @param originMs when the trace starts, on the server's clock. @throws if the log lacks a line. */
export function quotesOf(trace: Trace, lines: readonly LogLine[], originMs: number): LogQuote[] {
  const { lesson, variant } = trace.header;
  const { owners } = sessionsOf(trace);
  let rest = lines.map((line) => ({ ...line, atMs: Math.round(line.wallMs - originMs) }));
  return quoteRules[lesson]![variant]!.map(([who, pattern, says, { fromMs = 0, toMs } = {}]) => {
    const matches = rest
      .filter(({ session, message }) => owners.get(session) === who && pattern.test(message))
      .filter(({ atMs }) => atMs >= fromMs && atMs < (toMs ?? trace.records.at(-1)!.atMs));
    const line = matches.at(toMs === undefined ? 0 : -1);
    if (!line) throw new Error(`the server's log has no line for "${says}"`);
    rest = rest.slice(rest.indexOf(line) + 1);
    const time = new Date(line.wallMs).toISOString().slice(11, -1);
    return { atMs: line.atMs, says, line: `${time} ${line.message.replace(noise, '')}` };
  });
}
