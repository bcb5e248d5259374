import type { Check } from '../../../core/analysis/check/verdict.ts';
import { stepsOf, effectsIn } from '../../../core/analysis/facts/steps.ts';
import type { Arrow, Span } from '../../../core/pictures/timeline/timeline.ts';
import type { LaneOf } from '../../../core/pictures/timeline/run-view.ts';
import { blank, during, ground, inTurn, type Look, type LookChange } from '../../../core/pictures/timeline/spans.ts';
import { arrowsOf, type Message } from '../../../core/pictures/timeline/lanes/messages.ts';
import { fieldOf, textOf } from '../../../core/trace/fields.ts';
import { servers } from './checks.ts';

/** What Ana is told, and whether the servers bear it out. */
export const answer =
  (isTrue: Check): LaneOf =>
  ({ trace }) => {
    const wrong = isTrue(trace).verdict === 'broken';
    const changes = stepsOf(trace, 'ana/asker').map(({ atMs, to, event: { outcome } }): LookChange => {
      if (to === 'waiting') return { atMs, look: 'thin', tone: 'waits', says: 'waits for OKs' };
      if (outcome === undefined) return { atMs, ...blank };
      if (to === 'answered') return { atMs, ...ground('holds', 'hears “saved”', 'saved') };
      if (!isFailure(outcome)) return { atMs, ...ground('doubtful', 'hears “unknown”', 'unknown') };
      return { atMs, ...ground(wrong ? 'harm' : 'done', 'hears “failed”', 'failed') };
    });
    return { id: 'ana', name: 'Ana', spans: inTurn(changes) };
  };

/** @param currency stands before each value. */
export const serverLanesIn = (currency: string): LaneOf[] =>
  servers.map((server, at) => counter(server, `Server ${at + 1}`, currency));

export const serverLanes = serverLanesIn('');

/**
 * What one server has: a number that a change raises from 0, with what it is asked and answers. It does harm below 0, and
 * when it keeps a change of which Ana was told that it failed.
 *
 * @param id the server's address, which is also the lane's id.
 */
function counter(id: string, name: string, currency: string): LaneOf {
  return (run) => {
    const values = effectsIn(stepsOf(run.trace, id), 'has');
    const changes = values.map(({ atMs, effect }) => {
      return { atMs, ...has(String(effect['value']).replace('-', '−'), currency) };
    });
    const spans = inTurn([{ atMs: 0, ...has('0', currency) }, ...changes]);
    const failed = stepsOf(run.trace, 'ana/asker').find(({ event }) => isFailure(event['outcome']));
    const wrong = failed ? [{ fromMs: failed.atMs, toMs: Infinity }] : [];
    const isKept = ({ toMs }: Span) => toMs === Infinity && Number(values.at(-1)?.effect['value'] ?? 0) !== 0;
    return {
      id,
      name,
      spans: during(
        spans,
        wrong,
        (span) => isKept(span) && { tone: 'harm', label: `stays at ${span.label}`, short: span.label },
      ),
      arrows: arrowsOf(run, id, lookOf),
    };
  };
}

function has(value: string, currency: string): Look {
  return ground(value === '0' ? 'done' : value.startsWith('−') ? 'harm' : 'holds', currency + value);
}

/** A definite failure, as opposed to an unknown result. */
function isFailure(outcome: unknown): boolean {
  return textOf(outcome, 'type') === 'failed' && textOf(outcome, 'error') !== 'unknown';
}

const requests = ['apply', 'perform', 'store', 'rollback', 'undo'];
const answers = ['applied', 'performed', 'stored', 'undone'];

/** Styles requests to a server and their confirmations. A refusal is marked at the end of the request's arrow. */
function lookOf({ sent, arrivedMs, heard }: Message): Partial<Arrow> | undefined {
  const { type } = sent.message;
  if (![...requests, ...answers].includes(type)) return undefined;
  if (arrivedMs === null) return answers.includes(type) ? { label: 'OK lost', short: 'lost' } : { label: 'lost' };
  const said = heard?.effects.map((effect) => textOf(fieldOf(effect, 'message'), 'type') ?? '') ?? [];
  if (said.includes('refused') || said.includes('failed')) return { refused: true, label: 'refused' };
  return ['rollback', 'undo'].includes(type) ? { label: 'undo' } : { says: answers.includes(type) ? 'OK' : 'write' };
}
