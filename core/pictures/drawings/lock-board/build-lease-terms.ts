/** Reads from a run how a lease's server and its holders count it. */
import { faultIntervals } from '../../../analysis/facts/faults.ts';
import { leasesOf } from '../../../analysis/facts/holdings.ts';
import { transfersOf } from '../../../analysis/facts/messages.ts';
import { beliefsOf } from '../../../analysis/facts/beliefs.ts';
import { effectsIn, sentMs, stepsOf, stepsWith } from '../../../analysis/facts/steps.ts';
import { checksTokens, writesOf } from '../../../analysis/facts/writes.ts';
import type { Stage, StageBox } from '../../stage/stage.ts';
import type { Status } from '../../stage/status.ts';
import type { BuiltDrawing } from '../../stage/read/drawing-builder.ts';
import type { Run } from '../../stage/read/run.ts';
import { textOf } from '../../../trace/fields.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { Trace } from '../../../trace/record.ts';
import { boardWriteOf, countdownIn } from './build-parts.ts';
import type { LeaseMessage, LeaseTerm, LeaseTerms } from './data.ts';

const messageKinds: Readonly<Record<string, LeaseMessage['kind']>> = {
  acquire: 'request',
  granted: 'grant',
  renew: 'renewal',
};

/** @param server the address of the grantor. @returns undefined, unless two contend for the lease and write to a store. */
export function buildLeaseTerms(stage: Stage, run: Run, server: string): BuiltDrawing<LeaseTerms> | undefined {
  const { trace, actors } = run;
  const [holder, successor, another] = stage.lock?.contenders ?? [];
  const store = stage.boxes.find(({ tier }) => tier === 'resource')?.id;
  if (!holder || !successor || another || !store) return undefined;
  const serverDial = countdownIn(stage, server);
  const messages = messagesOf(trace, holder);
  const granted = leasesOf(trace, server).map(({ participant, fromMs, toMs }): LeaseTerm => {
    const dueMs = serverDial.endsMs.filter(([atMs]) => atMs >= fromMs && atMs < toMs);
    return { who: participant, fromMs, toMs, countedFromMs: fromMs, dueMs };
  });
  const counted = beliefsOf(trace, 'lock').map(({ who, fromMs, toMs }): LeaseTerm => {
    const dueMs = countdownIn(stage, who).endsMs.filter(([atMs]) => atMs >= fromMs && atMs < toMs);
    const countsFromAnswer = textOf(actors[`${who}/lock`]?.input, 'countsFrom') === 'answer';
    const asked = messages.findLast(({ kind, sentMs }) => who === holder && kind === 'request' && sentMs <= fromMs);
    return { who, fromMs, toMs, countedFromMs: asked && !countsFromAnswer ? asked.sentMs : fromMs, dueMs };
  });

  const freezes = faultIntervals(trace, 'pause', holder);
  const stopsMs = counted.find(({ who }) => who === holder)?.toMs;
  const wakesLateMs = freezes.find(({ toMs }) => toMs === stopsMs)?.toMs;
  const writes = writesOf(trace, store).map((write) => ({
    ...boardWriteOf(run, write),
    sentMs: sentMs(trace, write.step),
    token: checksTokens(trace, store) ? write.token : undefined,
  }));
  const lateMs = writes.find(({ who, sentMs }) => who === holder && sentMs === wakesLateMs)?.sentMs ?? Infinity;

  /** The write and the loss share a millisecond, so “has no lease” would suggest that the holder knew when it wrote. */
  const withLateNotice = (box: StageBox): StageBox => {
    if (box.kind !== 'card' || box.id !== holder) return box;
    const notice = { text: 'notices too late', short: 'too late' };
    const status = box.status.map(([atMs, seq, own]): [number, number, Status] => {
      return [atMs, seq, atMs >= lateMs && !own.isFalse ? { ...own, ...notice } : own];
    });
    return { ...box, status };
  };

  /** The successor's card is too low for a dial. The server's dial shows his time. */
  const withoutSuccessorsDial = (box: StageBox): StageBox =>
    box.kind === 'card' && box.id === successor ? { ...box, parts: [] } : box;

  return {
    stage: { ...stage, boxes: stage.boxes.map(withoutSuccessorsDial).map(withLateNotice), flights: [] },
    data: {
      is: 'terms',
      server,
      holder,
      successor,
      store,
      termMs: serverDial.termMs!,
      granted,
      counted,
      waitsFromMs: stepsWith(trace, 'acquire', `${successor}/caller`)[0]?.atMs ?? Infinity,
      messages,
      freezes,
      wakesLateMs,
      checksMs: effectsIn(stepsOf(trace, `${holder}/lock`), 'looked')
        .filter(({ effect }) => effect['holds'] === true)
        .map(({ atMs }) => atMs),
      writes,
    },
  };
}

function messagesOf(trace: Trace, holder: string): LeaseMessage[] {
  return transfersOf(trace).transfers.flatMap(({ from, to, body, sent, ended }) => {
    const kind = messageKinds[body.type];
    if (!kind || ![from, to].map(participantOf).includes(holder)) return [];
    return { kind, sentMs: sent.atMs, arrivedMs: ended?.kind === 'lost' ? undefined : ended?.atMs };
  });
}
