import { reached } from '../../core/analysis/check/verdict.ts';
import type { Actors } from '../../core/kernel/actor.ts';
import type { QuorumForm } from '../../core/machines/quorum/quorum-of.ts';
import { quorumReaderMachine } from '../../core/machines/quorum/reader.ts';
import type { Trace, TraceRecord } from '../../core/trace/record.ts';
import { ms } from '../kit/knobs.ts';
import { lesson } from '../kit/lesson.ts';
import { isSaved, servers } from '../kit/quorum/checks.ts';
import { answer, serverLanesIn } from '../kit/quorum/lanes.ts';
import { hears, last, type Match } from '../kit/story/events.ts';
import { doneIf } from '../kit/outcome/work.ts';
import { answerIn, currency, failedIsUnseen, keptBy, paymentSeen, reader, readingIn } from './checks.ts';
import { code } from './code/index.ts';
import { earlier } from './earlier/edition.ts';
import { reading } from './lanes.ts';
import { confirms, lostMessages, okLost, refuses, remediesWith, writeKnobs, writesAtMs, writing } from './writing.ts';

const bo: Actors = {
  [reader]: { machine: quorumReaderMachine, input: { nodes: servers, quorum: 2, currency }, wires: { sees: [] } },
};

/** Ana pays into Bo's empty account, and he reads his balance once. */
function paying(form: QuorumForm, quorum?: number): ReturnType<typeof writing> {
  return (knobs) => ({ ...writing(form, quorum)(knobs), ...bo });
}

const stores =
  (value: string): Match =>
  (record) =>
    record.kind === 'step' && record.effects.some((effect) => effect.type === 'has' && effect['value'] === value);

function firstLostWrite({ records }: Trace): TraceRecord | undefined {
  return records.find(({ kind, cause }) => kind === 'lost' && records[cause ?? -1]?.actor === 'ana/quorum');
}

/** The last of these ends the action. Retries to a server that goes on refusing don't count. */
const changes: Match[] = [
  stores('0'),
  hears('ana/asker', 'settled'),
  hears('ana/quorum', 'stored'),
  hears('ana/quorum', 'undone'),
  hears(reader, 'found'),
];

export default lesson({
  id: 'quorum-write',
  title: 'Quorum write',
  topic: 'Quorums',
  question: 'The write failed, and was rolled back. Is it gone?',
  path: 'Agreement and time',
  vantage: 'omniscient',
  minutes: 9,
  knobs: { ...writeKnobs, readsAtMs: ms('Bo reads at', 700, { min: 0, max: 6000, step: 100 }) },
  latencyMs: 100,
  cast: paying('asWritten'),
  faults: lostMessages(0),
  starts: ({ readsAtMs }) => ({ ana: writesAtMs, bo: readsAtMs }),
  endMs: 8000,
  axisMs: 2500,
  code,
  scene: { code: ['ana'] },
  events: {
    written: last(stores('20')),
    'rolled-back': last(stores('0')),
    refused: (record) => record.kind === 'send' && ['refused', 'failed'].includes(record.message.type),
    'write-is-lost': { find: firstLostWrite },
    'ana-hears': hears('ana/asker', 'settled'),
    'bo-sees': last(hears(reader, 'found')),
    settled: last((record) => changes.some((matches) => matches(record))),
  },
  conditions: {
    failed: (trace) => answerIn(trace)?.word === 'failed',
    unknown: (trace) => answerIn(trace)?.word === 'unknown',
    saved: (trace) => isSaved(trace).verdict === 'holds',
    seen: (trace) => Boolean(readingIn(trace)?.balance),
    'beats-rollback': (_trace, _timing, runOf) => failedIsUnseen(runOf('saga')).verdict === 'broken',
    kept: (trace) => keptBy(trace) > 0,
  },
  lanes: [answer(failedIsUnseen), ...serverLanesIn(currency), reading],
  remedies: remediesWith(paying),
  danger: { second: [confirms, refuses], third: [confirms, okLost], first: [confirms, okLost], readsAtMs: [400, 2200] },
  calm: { second: confirms, third: confirms },
  onlookers: ['bo'],
  outcome: [paymentSeen],
  goal: 'as-told',
  work: doneIf((trace) => isSaved(trace).verdict === 'holds', 'the payment isn’t saved'),
  inTime: isSaved,
  outcomes: { well: 'saved', late: 'failed unseen', harm: 'failed, but Bo saw it' },
  claims: {
    'told-wrong': {
      statement: 'Bo sees a payment that Ana is told has failed.',
      check: reached(failedIsUnseen),
      of: ['as-written', 'all', 'saga'],
    },
    'as-told': {
      statement: 'Bo never sees a payment that Ana is told has failed.',
      check: failedIsUnseen,
      of: ['corrected'],
    },
  },
  earlier,
  sources: [
    'Attiya, Bar-Noy & Dolev, Sharing Memory Robustly in Message-Passing Systems (1995)',
    'Distributed Systems: Hard Lessons from Production',
  ],
});
