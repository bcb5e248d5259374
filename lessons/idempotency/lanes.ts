import { chargesOf, shipmentsIn } from '../../core/analysis/facts/charges.ts';
import { chargeDot } from '../../core/pictures/timeline/lanes/payments.ts';
import { fieldOf, numberOf, textOf } from '../../core/trace/fields.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import type { Typed } from '../../core/trace/record.ts';
import { arrowOf } from '../../core/pictures/timeline/lanes/messages.ts';
import { requestsIn } from '../../core/analysis/facts/calls.ts';
import { faultIntervals } from '../../core/analysis/facts/faults.ts';
import { type Step, stepsOf } from '../../core/analysis/facts/steps.ts';
import type { BandOf, LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { during, ground, inTurn, isIn, type Look } from '../../core/pictures/timeline/spans.ts';
import { crossAt } from '../../core/pictures/timeline/lanes/states.ts';

/**
 * One of several requests for the same payment: it asks whether its key is known, then it charges, or it is told what is on record.
 * A dot is money that has moved, and the second for one key is harm. So is its receipt, one that a request with another key got first,
 * and one that the bank repeats to a shop that has already shipped.
 *
 * @param id of the lane, and the name of the call.
 * @param orders what to call the lane instead, by the request's key.
 */
export function oneRequest(id: string, name: string, orders: Record<string, string> = {}): LaneOf {
  return (run) => {
    const isOurs = (message: object) => [fieldOf(message, 'call'), fieldOf(message, 'id')].includes(id);
    const all = handlingIn(run);
    const steps = all.filter(({ event, effects }) => [event, ...effects].some(isOurs));
    const locks = stepsOf(run.trace, 'order-lock').filter(({ event }) => isOurs(event));
    const label = locks.some(({ to }) => to === 'waiting') && { label: waiting.says };
    const asked = steps[0] ?? locks[0];
    if (!asked) return undefined;
    // Requests that share a charge are all answered in its step. It belongs to the first.
    const charges = chargesOf(run.trace).filter(({ step }) =>
      isOurs(step.effects.find(({ type }) => type === 'settled') ?? {}),
    );
    const dots = charges.map(chargeDot);
    const paysAgain = charges.some(({ isRepeat }) => isRepeat);
    const shipsAgain = shipmentsIn(run.trace).some(({ event }, at) => at > 0 && isOurs(event));
    const spans = inTurn([
      ...locks.slice(0, 1).map(({ atMs }) => ({ atMs, ...waiting, ...label })),
      ...steps.slice(0, 1).map(({ atMs }) => ({ atMs, ...waiting, says: 'looks the key up' })),
      ...steps.flatMap(({ atMs, effects }) => {
        const ends = effects.find(({ type }) => type === 'settled');
        if (!ends) return effects.some(({ type }) => type === 'call') ? [{ atMs, ...paying }] : [];
        const isFree = keyOf(all, ends) !== asked.event['key'];
        return [{ atMs, ...endingOf(ends['outcome'], { paysAgain, shipsAgain, isFree }) }];
      }),
    ]);
    const isOpen = spans.at(-1)!.look !== 'ground';
    const deaths = faultIntervals(run.trace, 'kill', participantOf(asked.actor)).filter(
      ({ toMs }) => isOpen && toMs > asked.atMs,
    );
    const [lookUp] = requestsIn(steps, 'consult', 'consulted').filter(({ request }) => isOurs(request));
    const status = textOf(fieldOf(lookUp?.answer?.event['result'], 'record'), 'status');
    const isClaimed = status === 'inProgress';
    const isNew = lookUp && textOf(lookUp.answer?.event['result'], 'type') === 'nothing';
    // A note says that it finds nothing: three such arrows would cross every lane. A stored result comes from the key.
    const [from, to] = status === undefined || isClaimed ? [id, 'key'] : ['key', id];
    const arrows =
      lookUp?.answer && !isNew ? [{ ...arrowOf(lookUp, from, to), ...(isClaimed && { refused: true }) }] : [];
    const notes = [
      ...(isNew ? [{ atMs: lookUp.toMs, text: 'finds no key', short: 'no key' }] : []),
      ...dots.map(({ atMs }) => ({ atMs, ...(isIn(deaths, atMs) ? chargedDead : { text: 'charged' }) })),
    ];
    return {
      id,
      name: orders[String(asked.event['key'])] ?? name,
      spans: during(spans, deaths, { look: 'none', tone: 'done', says: 'its server is dead' }),
      marks: [...deaths.map(({ fromMs }) => crossAt({ atMs: fromMs })), ...dots],
      notes: notes.filter(({ atMs }) => atMs <= run.endMs),
      arrows,
    };
  };
}

const waiting: Look = { look: 'thin', tone: 'waits', says: 'waits for the lock' };
const chargedDead = { text: 'charged, though its server has died', short: 'died, and charged' };
const paying: Look = { look: 'bar', tone: 'calls', says: 'asks the bank' };

/** The steps that handle requests. A shop that keeps no keys only calls the bank, with a timeout. */
function handlingIn(run: RunView): readonly Step[] {
  const steps = stepsOf(run.trace, 'idempotency');
  return steps.length > 0 ? steps : stepsOf(run.trace, 'timeout');
}

/** Whose receipt it is: the key of the first request that got it. */
function keyOf(steps: readonly Step[], { outcome }: Typed): unknown {
  const value = textOf(outcome, 'value');
  const first = steps.flatMap(({ effects }) => effects).find((event) => textOf(event['outcome'], 'value') === value);
  return steps.find(({ event }) => event.type === 'call' && event['call'] === first?.['call'])?.event['key'];
}

type Harms = Record<'paysAgain' | 'shipsAgain' | 'isFree', boolean>;

const errors: Readonly<Record<string, Look>> = {
  inProgress: ground('done', '“in progress”'),
  keyError: ground('harm', 'fails, without asking the bank', 'fails'),
};

function endingOf(outcome: unknown, { paysAgain, shipsAgain, isFree }: Harms): Look {
  const receipt = textOf(outcome, 'value')?.replace(/^ch_/, 'receipt ');
  if (receipt === undefined) return errors[textOf(outcome, 'error') ?? ''] ?? ground('done', '“no answer”');
  if (isFree) return ground('harm', `${receipt} again: free`, 'free');
  if (shipsAgain && !paysAgain) return ground('harm', `${receipt}: ships again`, 'ships again');
  return ground(paysAgain ? 'harm' : 'holds', receipt);
}

/** What a store has under an idempotency key: nothing, a claim (which may have expired), or the payment. */
export const storedKey: LaneOf = (run) => {
  const asked = requestsIn(stepsOf(run.trace, 'idempotency'), 'consult', 'consulted');
  if (stepsOf(run.trace, 'store').length === 0) return undefined;
  const changes = asked
    .filter(({ answer }) => answer)
    .sort((a, b) => a.toMs - b.toMs)
    .flatMap(({ toMs, request: { request }, answer }) => {
      const result = textOf(answer?.event['result'], 'type') ?? '';
      const isFailure = result === 'stored' && textOf(fieldOf(request, 'record'), 'status') === 'failed';
      const look = textOf(request, 'op') === 'release' ? undefined : looks[isFailure ? 'failed' : result];
      const expiresMs = result === 'claimed' ? toMs + (numberOf(request, 'forMs') ?? Infinity) : Infinity;
      return look ? [{ change: { atMs: toMs, ...look }, expiresMs }] : [];
    });
  const spans = inTurn(
    changes.flatMap(({ change, expiresMs }, at) =>
      expiresMs < (changes[at + 1]?.change.atMs ?? Infinity) ? [change, { atMs: expiresMs, ...expired }] : [change],
    ),
  );
  return { id: 'key', name: 'The key', spans };
};

/** From a first look that finds nothing until the key is written. */
export const gap: BandOf = (lanes) => {
  const spans = lanes.find(({ id }) => id === 'key')?.spans ?? [];
  const above = lanes.findLast(({ id }) => id.startsWith('request-'));
  if (spans[0]?.look !== 'gap' || !above) return [];
  const toMs = spans.find(({ look }) => look === 'ground')?.fromMs ?? Infinity;
  return [{ between: [above.id, 'key'], fromMs: spans[0].fromMs, toMs, label: 'no key' }];
};

const expired: Look = { ...ground('done', 'expired'), look: 'gap' };
const looks: Readonly<Record<string, Look>> = {
  nothing: { ...ground('done', 'not there'), look: 'gap' },
  claimed: ground('waits', 'claimed'),
  stored: ground('holds', 'paid'),
  failed: ground('harm', 'failed'),
};
