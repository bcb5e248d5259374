import { stepsOf } from '../../../core/check/steps.ts';
import { counted } from '../../../core/text/count.ts';
import { participantOf } from '../../../core/trace/participant-of.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { at, inWords, share, stepsWith, topic, who, type OutcomeNote, type OutcomeReader } from './note.ts';
import { overlap } from './overlap.ts';

/** Two leaders do a replicated log no harm: only the one with a majority can decide. */
export const log: OutcomeReader = (trace) => {
  const committed = stepsWith(trace, 'committed').flatMap(({ effects }) =>
    effects.filter((effect) => effect.type === 'committed' && effect['command']).map((effect) => effect['id']),
  );
  const [decided, proposed] = [new Set(committed).size, trace.header.knobs['commands'] ?? 0];
  const commands = topic('decided', 'Commands decided')(
    decided < proposed ? 'plain' : 'well',
    `${decided} of ${proposed}`,
  );
  const elections = stepsWith(trace, 'elected');
  const [leader, last] = [topic('leader', 'Last to be elected'), elections.at(-1)];
  if (!last) return [leader('open', 'nobody', 'No leader is elected, so nothing is decided.'), commands];
  const isOnly = elections.every(({ actor }) => actor === last.actor);
  const leads = `${who(last.actor)} ${isOnly ? 'is elected' : `takes over ${at(last.atMs)}`}`;
  const heading = `${leads}, and ${share(decided, proposed, 'commands', ['is decided', 'are decided'])}.`;
  return [
    leader('plain', `${who(last.actor)}, ${at(last.atMs)}`, heading, last.atMs),
    commands,
    ...whileCutOff(trace),
    overlap(trace, 'Two leaders', 'log', 'up.leader'),
  ];
};

/** What the first leader to be cut off decides meanwhile: nothing, unless it still reaches a majority. */
function whileCutOff(trace: Trace): OutcomeNote[] {
  const elections = stepsWith(trace, 'elected');
  const cuts = trace.records.flatMap((record) => {
    if (record.kind !== 'fault' || record.change !== 'begins' || record.fault.type !== 'partition') return [];
    const { between, toMs = Infinity } = record.fault as unknown as { between: string[]; toMs?: number };
    const leader = participantOf(elections.findLast(({ seq }) => seq < record.seq)?.actor ?? '');
    const other = between.find((name) => name !== leader)!;
    return between.includes(leader) ? [{ leader, other, fromMs: record.atMs, toMs }] : [];
  });
  const [first] = cuts;
  if (!first) return [];
  const own = cuts.filter(({ leader, fromMs }) => leader === first.leader && fromMs < first.toMs);
  const [fromMs, toMs] = [own.at(-1)!.fromMs, Math.min(...own.map((cut) => cut.toMs))];
  const others = [...new Set(own.map(({ other }) => who(other)))];
  const nodes = new Set(trace.records.map(({ actor }) => actor).filter((actor) => actor.endsWith('/log'))).size;
  const decided = stepsOf(trace, `${first.leader}/log`)
    .filter(({ atMs, to }) => atMs > fromMs && atMs < toMs && to.startsWith('up.leader'))
    .flatMap(({ effects }) => effects.filter((effect) => effect.type === 'committed' && effect['command'])).length;
  const from = others.length === nodes - 1 ? 'everyone' : inWords(others);
  const note = topic('cut-off', `Decided by ${who(first.leader)} while cut off from ${from}`);
  const why = 2 * (nodes - others.length) > nodes ? ', as it still reaches a majority' : '';
  return [note('plain', decided === 0 ? 'nothing' : `${counted(decided, 'commands')}${why}`, undefined, fromMs)];
}
