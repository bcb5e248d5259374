import type { RecordOf, Typed } from '../trace/record.ts';
import { participantOf } from '../trace/participant-of.ts';
import type { Arrow } from '../frame/figure/figure.ts';
import type { RunView, Step } from '../frame/figure/run.ts';
import { textOf } from '../trace/fields.ts';
import type { Interval } from '../frame/figure/spans.ts';

/** A message on its way, and the step that it led to. */
export interface Message {
  sent: RecordOf<'send'>;
  arrivedMs: number | null;
  heard?: Step;
}

/**
 * Draws what somebody sends and gets.
 *
 * @param lookOf says how a message differs from any other; undefined where it isn’t worth an arrow.
 */
export function arrowsOf(
  { trace: { records } }: RunView,
  who: string,
  lookOf: (message: Message) => Partial<Arrow> | undefined,
): Arrow[] {
  const ends = new Map(
    records.flatMap((record) =>
      record.kind === 'arrive' || record.kind === 'step' ? [[record.cause, record] as const] : [],
    ),
  );
  return records.flatMap((sent): Arrow[] => {
    if (sent.kind !== 'send') return [];
    const [from, to] = [participantOf(sent.actor), participantOf(sent.to)];
    if (from !== who && to !== who) return [];
    const arrival = ends.get(sent.seq);
    const heard = arrival && ends.get(arrival.seq);
    const message: Message = { sent, arrivedMs: arrival?.atMs ?? null, ...(heard?.kind === 'step' && { heard }) };
    const look = lookOf(message);
    return look ? [{ from, to, sentMs: sent.atMs, arrivedMs: message.arrivedMs, tone: 'calls', ...look }] : [];
  });
}

/** Somebody asks for something, and waits until the answer comes. */
export interface RequestInterval extends Interval {
  request: Typed;
  answer?: Step;
}

/**
 * @param request the type of the effects that ask: `call`.
 * @param answer the type of the events that answer them: `settled`. The two have an id in common.
 */
export function asksIn(steps: readonly Step[], request: string, answer: string): RequestInterval[] {
  const asks: RequestInterval[] = [];
  const open = new Map<string | undefined, RequestInterval>();
  for (const step of steps) {
    const asked = step.event.type === answer && open.get(idOf(step.event));
    if (asked && !asked.answer) Object.assign(asked, { toMs: step.atMs, answer: step });
    for (const effect of step.effects) {
      if (effect.type !== request) continue;
      const ask = { fromMs: step.atMs, toMs: Infinity, request: effect };
      open.set(idOf(effect), ask);
      asks.push(ask);
    }
  }
  return asks;
}

function idOf(message: Typed): string | undefined {
  return textOf(message, 'id') ?? textOf(message, 'call');
}

/** The way to the one that is asked: it ends when the answer is there. */
export function arrowOf({ fromMs, toMs, answer }: RequestInterval, from: string, to: string): Arrow {
  return { from, to, sentMs: fromMs, arrivedMs: answer ? toMs : null, tone: 'calls' };
}

export function isAnswered({ answer }: RequestInterval): boolean {
  return textOf(answer?.event['outcome'], 'type') === 'succeeded';
}
