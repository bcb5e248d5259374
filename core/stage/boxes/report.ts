/** A report, and the copy of it that each worker edits. */

import { savedBy, writerOf } from '../../facts/report.ts';
import type { DraftSheet, ReportSheet, StagePart } from '../../frame/stage/stage.ts';
import type { AppenderInput } from '../../machines/report/appender.ts';
import type { Feed } from '../../trace/feed.ts';
import { textOf } from '../../trace/fields.ts';
import { participantOf } from '../../trace/participant-of.ts';
import type { Cast, Member } from '../cast.ts';
import { changesOf, latest, openTrack, put } from '../fold.ts';
import { deathsOf } from './condition.ts';

export function reportParts(feed: Feed, _cast: Cast, { steps }: Member): StagePart[] {
  const sheet = openTrack<ReportSheet>(feed, { writers: [], erased: [] });
  steps.forEach((step) => {
    const saved = savedBy(step);
    if (saved) put(sheet, step, { writers: saved.lines.map(writerOf), erased: saved.dropped.map(writerOf) });
    else if (step.event.type === 'write')
      put(sheet, step, { ...latest(sheet)!, refused: participantOf(textOf(step.event, 'from')!) });
  });
  return [{ is: 'report', sheet }];
}

export function draftParts(feed: Feed, _cast: Cast, { address, input, steps }: Member): StagePart[] {
  const { name, report, editMs } = input as AppenderInput;
  const sheet = openTrack<DraftSheet | null>(feed, null);
  let isOld = false;
  const isDead = deathsOf(feed, steps, name);
  changesOf(isDead).forEach((now) => latest(isDead) && put(sheet, now, null));
  feed.steps(report).forEach((step) => {
    const [isOwn, draft] = [step.event['from'] === address, latest(sheet)];
    if (isOwn && step.event.type === 'read') isOld = false;
    if (!isOwn && savedBy(step)) isOld = true;
    if (draft) put(sheet, step, { ...draft, isOld });
  });
  steps.forEach((step) => {
    if (step.to !== 'editing' && step.to !== 'saving') return put(sheet, step, null);
    if (step.from !== 'reading') return;
    const copied = (step.event['lines'] as string[]).map(writerOf);
    put(sheet, step, { writers: [...copied, name], fromMs: step.atMs, isOld });
  });
  return [{ is: 'draft', owner: name, editMs, sheet }];
}
