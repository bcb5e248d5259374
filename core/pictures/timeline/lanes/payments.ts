import { chargesOf, isPending, type Charge } from '../../../analysis/facts/charges.ts';
import { textOf } from '../../../trace/fields.ts';
import type { LaneOf } from '../run-view.ts';
import { requestsIn } from '../../../analysis/facts/calls.ts';
import { stepsOf } from '../../../analysis/facts/steps.ts';
import { type LookChange, ground, inTurn, blank } from '../spans.ts';
import { stopsAt, markOf } from './states.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Arrow, Mark, Span } from '../timeline.ts';
import { arrowsOf, type Message } from './messages.ts';

/**
 * A payer's attempts, with a mark for each timeout, and what it reports in the end.
 *
 * @param address of the retry.
 */
export function attemptsLane(id: string, name: string, address: string): LaneOf {
  return (run) => {
    const steps = stepsOf(run.trace, address).filter(({ from, to }) => from !== to);
    const gaveUp = steps.filter(
      (step, i) => i > 0 && markOf(run, steps[i - 1]!) === 'calls' && step.event.type !== 'settled',
    );
    const saysPending = stepsOf(run.trace, 'fallback').some(({ effects }) => effects.some(isPending));
    const spans = steps.map((step): LookChange => {
      const { atMs, effects } = step;
      const outcome = textOf(effects.find(({ type }) => type === 'settled')?.['outcome'], 'type');
      if (outcome === 'succeeded')
        return { atMs, ...ground('holds', '“Thank you”', '“Thanks”'), label: 'says “Thank you”' };
      if (outcome === 'failed' && saysPending)
        return { atMs, ...ground('doubtful', '“Payment pending”', '“pending”'), label: 'says “Payment pending”' };
      if (outcome === 'failed')
        return { atMs, ...ground('done', '“Payment failed”', '“failed”'), label: 'says “Payment failed”' };
      const mark = markOf(run, step);
      if (mark === 'calls') return { atMs, look: 'thin', tone: 'calls', says: 'waits for an answer' };
      return { ...blank, atMs, says: mark === 'backs-off' ? 'will try again' : '' };
    });
    return { id, name, spans: inTurn(spans), marks: stopsAt(gaveUp, 'times out') };
  };
}

/**
 * A bank's charges for one purchase, with its messages to and from the customer. Each charge is a dot, and all but the
 * first are harm. A reply that has no effect on its receiver is labelled as too late.
 *
 * @param address of the service that charges: `bank/charges`.
 * @param lookOf labels the messages that aren't about a charge.
 */
export function charges(name: string, address: string, lookOf?: (message: Message) => Partial<Arrow>): LaneOf {
  return (run) => {
    const id = participantOf(address);
    const steps = stepsOf(run.trace, address);
    const works = requestsIn(steps, 'work', 'worked').map(({ fromMs, toMs }, i, all): Span => {
      const span: Span = {
        fromMs,
        toMs,
        look: 'bar',
        tone: 'calls',
        label: 'processes the payment',
        short: 'processes',
        says: 'charges',
      };
      const next = all[i + 1];
      // Overlapping bars would merge, so a charge is torn off where the next one covers the rest of it.
      return next && next.fromMs < toMs && toMs <= next.toMs
        ? { ...span, toMs: next.fromMs, isTorn: { to: true } }
        : span;
    });
    return {
      id,
      name,
      spans: [{ ...blank, fromMs: 0, toMs: Infinity }, ...works],
      marks: chargesOf(run.trace).map(chargeDot),
      counts: 'charges',
      arrows: arrowsOf(run, id, (message) =>
        message.heard?.effects.length === 0
          ? { tone: 'done', label: 'reply comes too late', short: 'too late' }
          : (lookOf?.(message) ?? {}),
      ),
    };
  };
}

/** Labels the requests to a bank, for a payer who sends one key with all of them. */
export function withKeyedRetries(bank: LaneOf): LaneOf {
  return (run) => {
    const lane = bank(run);
    if (!lane) return undefined;
    const { id, arrows = [] } = lane;
    const first = arrows.find(({ from }) => from !== id);
    const labelled = (arrow: Arrow): Arrow =>
      arrow.from === id ? arrow : { ...arrow, label: arrow === first ? 'with a key' : 'same key', short: 'keyed' };
    return { ...lane, arrows: arrows.map(labelled) };
  };
}

export function chargeDot({ step: { atMs }, isRepeat }: Charge): Mark {
  return { atMs, look: 'dot', tone: isRepeat ? 'harm' : 'holds', says: isRepeat ? 'charged again' : 'charged' };
}
