/** The steps of a recording's stage, and the causes behind them. */
import type { StageMessage, StageStep } from '../stage/stage.ts';
import { instantOf } from '../stage/track.ts';
import type { CauseIndex, CauseNode } from '../stage/why.ts';
import { type Happening, isDecisive } from './happening.ts';
import { closingOf, type Narrative, openingOf } from './narrative.ts';
import type { RecordedPassage } from './passages.ts';
import type { BoxLookup } from './wording.ts';

const mostMessages = 3;

export function recordingSteps(narrative: Narrative, boxOf: BoxLookup): StageStep[] {
  const { facts, passages, trace } = narrative;
  const focus = boxOf(facts.processes[0]?.name ?? '');
  const claims = new Set(facts.account.excesses.map(({ fromSeq }) => fromSeq));
  const steps = passages.map((passage): StageStep => ({
    ...stepOf(passage, boxOf),
    ...(claims.has(passage.seq) && { isHarm: true }),
  }));
  // The processes have usually exited by the end, which would make an empty picture.
  const telling = passages.findLastIndex(({ happenings }) => happenings.some(isDecisive));
  const key =
    steps[telling] ??
    steps.findLast((_, index) =>
      passages[index]!.happenings.some(({ tally }) => tally === 'takes' || tally === 'tries'),
    );
  if (key && claims.size === 0) key.isKey = true;
  const lastSeq = Math.max(trace.records.length - 1, (steps.at(-1) ?? facts.start).seq + 1);
  return [
    { ...facts.start, text: openingOf(narrative), focus, messages: [] },
    ...steps,
    {
      atMs: facts.end.atMs,
      seq: lastSeq,
      text: closingOf(narrative),
      focus: steps.at(-1)?.focus ?? focus,
      messages: [],
    },
  ];
}

function stepOf({ atMs, seq, text, happenings, isCounted }: RecordedPassage, boxOf: BoxLookup): StageStep {
  const messages = isCounted ? [] : happenings.flatMap((happening) => messageOf(happening, boxOf));
  return {
    atMs,
    seq,
    text,
    focus: boxOf(happenings.at(-1)!.who),
    messages: messages.slice(-mostMessages),
    ...(happenings.some(({ weight }) => weight === 'fault') && { isFault: true }),
    ...(!isCounted && { isChange: true }),
  };
}

/** Only one end of a message is recorded, so it takes no time. */
function messageOf(happening: Happening, boxOf: BoxLookup): StageMessage[] {
  const { who, message } = happening;
  if (!message) return [];
  const { party, isReply, isError, label } = message;
  const [from, to] = (isReply ? [party, who] : [who, party]).map(boxOf) as [string, string];
  const at = instantOf(happening);
  return from === to ? [] : [{ from, to, label, tone: 'calls', sent: at, ended: at, ...(isError && { isError }) }];
}

export function recordingCauses({ passages, trace }: Narrative): CauseIndex {
  const indexes = new Map(passages.flatMap(({ happenings }, index) => happenings.map((own) => [own, index] as const)));
  const nodes = passages.map(({ atMs, seq, text, happenings, isCounted }, index): CauseNode => {
    const causes = isCounted ? [] : happenings.map(({ cause }) => (cause ? (indexes.get(cause) ?? -1) : -1));
    const cause = causes.find((earlier) => earlier >= 0 && earlier < index) ?? -1;
    const who = [...new Set(happenings.map((own) => own.who))];
    return {
      atMs,
      seq,
      caption: text,
      isRoutine: false,
      who,
      cause,
      waited: atMs - (passages[cause]?.atMs ?? atMs) > 500,
    };
  });
  const nodeOf = new Int32Array(nodes.length === 0 ? 0 : trace.records.length).fill(nodes.length - 1);
  for (const [index, { seq }] of nodes.entries()) nodeOf.fill(index, (nodes[index - 1]?.seq ?? -1) + 1, seq + 1);
  return { nodes, nodeOf, disturbances: [] };
}

/** @returns the indexes of the steps in which something decisive happens. */
export function recordingKeySteps({ passages }: Narrative): number[] {
  return passages.flatMap(({ happenings }, index) => (happenings.some(isDecisive) ? index + 1 : []));
}
