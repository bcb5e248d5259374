import { amendLane } from '../kit/amend-lane.ts';
import type { LaneOf, RunView, BandOf } from '../../core/pictures/timeline/run-view.ts';
import { type RequestInterval, requestsIn } from '../../core/analysis/facts/calls.ts';
import { intersect } from '../../core/analysis/facts/intervals.ts';
import { stepsOf } from '../../core/analysis/facts/steps.ts';
import { bandsAt } from '../../core/pictures/timeline/lanes/bands.ts';
import type { RecordOf } from '../../core/trace/record.ts';
import { type LookChange, during, ground, inTurn, type Look, blank } from '../../core/pictures/timeline/spans.ts';
import { nameOf } from '../../core/text/names.ts';
import { machineOf, participantOf } from '../../core/trace/participant-of.ts';
import { wordsFor } from '../../core/pictures/words/state-words.ts';
import { fieldOf, numberOf, textOf } from '../../core/trace/fields.ts';
import type { Arrow } from '../../core/pictures/timeline/timeline.ts';
import { arrowOf, arrowsOf } from '../../core/pictures/timeline/lanes/messages.ts';
import { type Known, knownIn } from './checks.ts';

export const path = '/order';

/** What one server has stored in the order's znode, which may be older than what others have. @param server `server-1` */
export function copy(server: string, name: string): LaneOf {
  return (run) => {
    const known = knownValues(run);
    let value = '';
    const spans = inTurn(
      changesAt(run, server).map((change, version) => {
        const written = known.find(({ zxid }) => zxid === change.zxid)?.value;
        value = written ?? `${value}, shipped`;
        const short = written?.split(' ', 1)[0] ?? 'shipped';
        return { ...ground(version === 0 ? 'done' : 'holds', value, short), atMs: change.atMs };
      }),
    );
    return { id: server, name, spans };
  };
}

function changesAt({ trace }: RunView, server: string): RecordOf<'znode'>[] {
  return trace.records
    .filter((record) => record.kind === 'znode')
    .filter((change) => change.actor === server && change.path === path);
}

/** Servers always learn of a change one after the other, so a shorter disagreement isn't drawn. */
const worthShowingMs = 100;

/** Two servers have different versions of a znode. That is harm once a client has acted on the older one. */
export function disagree(between: [string, string]): BandOf {
  return (lanes, _harms, run) => {
    const [ours = [], theirs = []] = between.map((server) =>
      changesAt(run, server).map(({ zxid, atMs }, at, all) => {
        return { zxid, fromMs: atMs, toMs: Math.min(all[at + 1]?.atMs ?? Infinity, run.endMs) };
      }),
    );
    const otherThan = (zxid: number) => theirs.filter((version) => version.zxid !== zxid);
    const apart = ours.flatMap((version) => intersect([version], otherThan(version.zxid)));
    const harmsMs = lanes.flatMap(({ spans }) =>
      spans.filter(({ tone }) => tone === 'harm').map(({ fromMs }) => fromMs),
    );
    const bands = bandsAt(apart, { between, label: 'they disagree', short: 'differ' }, harmsMs);
    return bands.filter(({ fromMs, toMs }) => toMs - fromMs >= worthShowingMs);
  };
}

/** The earlier edition's values aren't street names, and need an article. */
const named = (value: string): string => (value.endsWith('address') ? `the ${value}` : value);

/** Adds the number of its version to each value of a copy. */
export function numbered(laneOf: LaneOf): LaneOf {
  return amendLane(laneOf, ({ spans }) => ({ spans: spans.map((span, number) => ({ ...span, number })) }));
}

/** What a client knows of the order from its last read or write, with its requests and messages. @param actor `bo/reader` */
export function knowledgeLane(actor: string): LaneOf {
  return (run) => {
    const id = participantOf(actor);
    const known = knownValues(run).filter(({ who }) => who === id);
    const steps = stepsOf(run.trace, actor);
    const shippedMs = steps.find(({ to }) => to === 'acted')?.atMs ?? Infinity;
    const states = steps.map(({ atMs, to }): LookChange => {
      const { mark, word } = wordsFor(run.words, actor, to);
      const last = known.findLast((entry) => entry.atMs <= atMs);
      if (mark === 'waits' || mark === 'calls') return { atMs, look: 'thin', tone: mark, says: word };
      if (!last) return { atMs, ...blank };
      if (mark === 'done') return { atMs, ...shipped(last.value, last.outdatedMs <= shippedMs) };
      if (machineOf(actor) === 'writer') return { atMs, ...blank, says: `wrote ${named(last.value)}` };
      const label = steps.some((step) => step.to === 'marking' && step.atMs < atMs) ? 'packs again' : 'packs';
      return { atMs, look: 'bar', tone: 'holds', label, says: `${label} for ${named(last.value)}` };
    });
    const outdated = known.map(({ atMs, outdatedMs }, i) => {
      return { fromMs: Math.max(atMs, outdatedMs), toMs: known[i + 1]?.atMs ?? Infinity };
    });
    const spans = inTurn(states);
    const isBelief = ({ look, tone }: Look) => look === 'bar' && tone === 'holds';
    const judged = during(spans, outdated, (span) => isBelief(span) && { wrong: true }).map((span, i, all) =>
      span.wrong && i > 0 && isBelief(all[i - 1]!) ? { ...span, label: 'now it’s old', short: 'old' } : span,
    );
    return { id, name: nameOf(id), spans: judged, arrows: requestsOf(run, actor) };
  };
}

/** Shipping to an address that has been replaced is harm. */
function shipped(value: string, isOutdated: boolean): Look {
  // After a second change, what was the new value is out of date, too.
  const says = `shipped to ${named(isOutdated && value === 'new address' ? 'outdated address' : value)}`;
  return isOutdated ? { ...ground('harm', says, 'shipped'), look: 'bar' } : ground('holds', says, 'shipped');
}

/** @returns a client's requests to servers, and its direct messages to other clients. @param actor `ana/writer`. */
function requestsOf(run: RunView, actor: string): Arrow[] {
  const who = participantOf(actor);
  const messages = arrowsOf(run, who, ({ sent }) => {
    return sent.actor === actor ? { label: `tells ${nameOf(participantOf(sent.to))}` } : undefined;
  });
  const asked = requestsIn(stepsOf(run.trace, actor), 'submit', 'replied').flatMap((ask) => {
    const op = textOf(ask.request['request'], 'op');
    return op === 'getData' ? readIn(run, ask, who) : op === 'setData' ? writeIn(run, ask, actor) : [];
  });
  return [...messages, ...asked];
}

/** A read is drawn as its answer, from the server that gave it, with the number of the version. */
function readIn(run: RunView, { toMs, answer }: RequestInterval, who: string): Arrow[] {
  const { records } = run.trace;
  const arrival = records[records[answer?.cause ?? -1]?.cause ?? -1];
  const number = numberOf(fieldOf(answer?.event['body'], 'stat'), 'version');
  if (arrival?.kind !== 'arrive' || number === undefined) return [];
  const known = knownValues(run).find((candidate) => candidate.who === who && candidate.atMs === toMs);
  const sentMs = records[arrival.cause ?? -1]?.atMs ?? toMs;
  const tone = known && known.outdatedMs <= toMs ? 'harm' : 'calls';
  const words = { label: `version ${number}`, short: `v${number}` };
  return [{ from: arrival.from, to: who, sentMs, arrivedMs: toMs, tone, ...words }];
}

/** A write is drawn as what became of it at the leader, with the number of the version that a reader names. */
function writeIn({ trace }: RunView, ask: RequestInterval, actor: string): Arrow[] {
  const leader = trace.records.findLast((record) => record.kind === 'ensemble' && record.change === 'leading')?.actor;
  const error = ask.answer?.event['error'];
  if (!leader || (error !== null && error !== 'BadVersion')) return [];
  const arrow = arrowOf(ask, participantOf(actor), leader);
  if (machineOf(actor) === 'writer')
    return error === null
      ? [{ ...arrow, label: 'changes the address', short: 'changes it' }]
      : [{ ...arrow, refused: true, label: 'refused' }];
  const asks = `still ${numberOf(ask.request['request'], 'version')}?`;
  if (error === null) return [{ ...arrow, label: `${asks} yes`, short: 'yes' }];
  return [{ ...arrow, refused: true, label: `${asks} refused`, short: 'refused' }];
}

/** @returns each value that a client knew, and when a newer one was confirmed (Infinity if never). */
function knownValues({ trace }: RunView): (Known & { outdatedMs: number })[] {
  const known = knownIn(trace);
  return known.map((other) => {
    const newer = known.find(({ zxid, isConfirmation }) => isConfirmation && zxid > other.zxid);
    return { ...other, outdatedMs: newer?.atMs ?? Infinity };
  });
}
