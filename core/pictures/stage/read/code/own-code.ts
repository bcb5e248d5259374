/** A trace doesn't have a caller's own code, so its card lists the requests that the code made. */

import { chargesOf } from '../../../../analysis/facts/charges.ts';
import { callOfTry } from '../../../../analysis/facts/overload.ts';
import { endingOf, type OwnRequest, ownRequestsOf, shortKey } from '../../../../analysis/facts/requests.ts';
import type { Step } from '../../../../analysis/facts/steps.ts';
import type { CardBox, Status } from '../../stage.ts';
import { instantOf, type Track } from '../../track.ts';
import { excerpt } from '../../../../text/excerpt.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import type { Trace } from '../../../../trace/record.ts';
import { type Program, type ProgramCode, states } from './listing.ts';

type CardCode = Pick<CardBox, 'listing' | 'line' | 'values' | 'timer'>;

const entry = <T>({ atMs, seq }: Step, value: T): Track<T>[number] => [atMs, seq, value];
const toneOf = (ending: string): Status['tone'] => (ending === '200 OK' ? 'holds' : 'waits');

function targetOf(requests: readonly OwnRequest[]): string {
  const [only = 'no request', other] = new Set(requests.map(({ target }) => target));
  return other === undefined ? excerpt(only, 26) : 'requests';
}

/** The listing of a crowd of callers that run somebody's own code. */
export function relayCode({ trace }: Program): ProgramCode {
  const lines = [
    { text: targetOf([...ownRequestsOf(trace).values()]), at: states('relay', 'calling') },
    { text: 'waiting in your code', at: states('relay', 'running') },
  ];
  return { main: 'relay', lines };
}

const mostListed = 50;

export function requestsCard(trace: Trace, caller: string): CardCode {
  const requests = [...ownRequestsOf(trace).values()].filter(({ sent }) => participantOf(sent.actor) === caller);
  const isOneCall = new Set(requests.map(({ id }) => callOfTry(id))).size === 1;
  const isFew = requests.length > 0 && requests.length <= (isOneCall ? mostListed : 6);
  return { ...(isFew ? listed(requests, trace) : tallied(requests)), timer: [] };
}

/** A line for each request, and one for its key. */
function listed(requests: readonly OwnRequest[], trace: Trace): Omit<CardCode, 'timer'> {
  const { listing, line, values }: Omit<CardCode, 'timer'> = { listing: { lines: [] }, line: [[0, 0, -1]], values: [] };
  // Over HTTP, two requests without a key may be for different orders.
  const repeat = trace.header.ownCode?.onDemand ? undefined : chargesOf(trace).find(({ isRepeat }) => isRepeat);
  for (const [index, { id, sent, ended, target, key, isNewKey }] of requests.entries()) {
    line.push(entry(sent, listing.lines.length));
    listing.lines.push({
      text: `${String(index + 1).padStart(String(requests.length).length)} ${excerpt(target, 26)}`,
    });
    const ending = ended && entry(ended, { text: endingOf(ended).split(' ')[0]!, tone: toneOf(endingOf(ended)) });
    values.push([entry<Status>(sent, { text: 'sent', tone: 'calls' }), ...(ending ? [ending] : [])]);
    if (key !== undefined) {
      listing.lines.push({ text: `  key ${shortKey(key)}` });
      values.push(isNewKey ? [entry<Status>(sent, { text: 'new', tone: 'waits' })] : []);
    }
    if (id === repeat?.request && (isNewKey || key === undefined))
      listing.blame = {
        line: listing.lines.length - 1,
        from: instantOf(repeat.step),
        note: isNewKey ? 'a new key' : 'no key',
      };
  }
  return { listing: listing.lines.length > 6 ? { ...listing, window: 6 } : listing, line, values };
}

/** A count of the requests, and one for each way in which they end. */
function tallied(requests: readonly OwnRequest[]): Omit<CardCode, 'timer'> {
  const ends = requests.flatMap(({ ended }) => ended ?? []).sort((a, b) => a.seq - b.seq);
  const endings = [...new Set(ends.map(endingOf))].sort();
  const counts = (steps: readonly Step[], tone: Status['tone']) =>
    steps.map((step, index) => entry(step, { text: String(index + 1), tone }));
  return {
    listing: { lines: [targetOf(requests), ...endings.map((ending) => `  ${ending}`)].map((text) => ({ text })) },
    line: [[0, 0, -1]],
    values: [
      counts(
        requests.map(({ sent }) => sent),
        'calls',
      ),
      ...endings.map((ending) =>
        counts(
          ends.filter((step) => endingOf(step) === ending),
          toneOf(ending),
        ),
      ),
    ],
  };
}
