/** What the crashes of a run take away: fields, and running code. */

import { preludeMs, type FieldChange, type ParticipantEffect } from '../../machines/program/design-protocol.ts';
import type { ProcessHistory } from '../../machines/program/protocol.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { StepRecord, TraceRecord } from '../../trace/record.ts';
import { codeEffects, isCode } from './code-effects.ts';
import type { DesignCrash } from './design.ts';
import { fieldHistory } from './field-history.ts';
import { ownTaskLine } from './waiters.ts';

/** @param runTurn of a process that plays no participant. */
export function crashesIn(
  records: readonly TraceRecord[],
  runTurn: (history: ProcessHistory) => ParticipantEffect[],
): DesignCrash[] {
  const changed = new Map<string, Map<string, FieldChange>>();
  let history: ProcessHistory | null = null;
  return fieldHistory(records).updates.flatMap(({ seq, update: { who, changes, isCrash } }) => {
    const own = changed.get(who) ?? new Map<string, FieldChange>();
    changed.set(who, own);
    if (!isCrash) {
      for (const change of changes) own.set(change[0], change);
      return [];
    }
    changed.delete(who);
    history = { event: { type: 'describeCrash', who, changes: [...own.values()], nowMs: preludeMs }, earlier: history };
    const described = runTurn(history).find((effect) => effect.type === 'crashDescribed');
    if (!described) return [];
    const unresumed = described.hasOnRestart ? undefined : unresumedAfter(records, who, seq);
    return { who, seq, erased: described.erased, ...(unresumed && { unresumed }) };
  });
}

/** A method that was serving a call doesn't count, since its caller can try again. Nor does code that a later `at` replaces. */
function unresumedAfter(records: readonly TraceRecord[], who: string, crashSeq: number): DesignCrash['unresumed'] {
  const steps = records
    .filter((record) => record.kind === 'step')
    .filter(({ actor }) => isCode(actor) && participantOf(actor) === who);
  const later = steps.filter(({ seq }) => seq > crashSeq);
  const restart = later.find(({ from }) => from === null);
  if (!restart || later.some(({ event }) => event.type === 'cue')) return undefined;
  const earlier = steps.filter(({ seq }) => seq < crashSeq);
  const life = earlier.slice(
    Math.max(
      0,
      earlier.findLastIndex(({ from }) => from === null),
    ),
  );
  const line = ownTaskLine(life, who) ?? timerLine(life);
  return line === undefined ? undefined : { line, restartSeq: restart.seq };
}

/** @returns the line of a `setInterval` or `setTimeout` that is still pending after these steps. */
function timerLine(steps: readonly StepRecord[]): number | undefined {
  const lines = new Map<unknown, number>();
  for (const step of steps) {
    if (step.event.type === 'worked') lines.delete(step.event['id']);
    for (const effect of codeEffects(step)) {
      if (effect.type === 'work' && effect.id.startsWith('timer-')) lines.set(effect.id, effect.line);
      if (effect.type === 'turnEnded') for (const id of effect.cleared) lines.delete(id);
    }
  }
  return [...lines.values()][0];
}
