import { isSuccess } from '../../../core/analysis/facts/calls.ts';
import { oncePerTrace, stepsOf } from '../../../core/analysis/facts/steps.ts';
import { inputOf } from '../../../core/pictures/stage/read/actors.ts';
import { blameAt, type ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { listing } from '../../kit/code/listing.ts';
import { inLine, jitter, polling, skipping, watching } from './printed.ts';

const firstFailedPage = oncePerTrace((trace) =>
  stepsOf(trace, 'poller').find(({ event }) => event.type === 'settled' && !isSuccess(event)),
);

export const code: ChooseCode = ({ own, trace }) => {
  const worker = inputOf(own, 'taskSeeker');
  if (!worker) return undefined;
  const { whenIdle, sleepMs, jitters, skipsClaimed } = worker;
  const blamed = (note: string) => ({ flaw: () => blameAt(firstFailedPage(trace), note) });
  if (whenIdle === 'linesUp') return listing('taskSeeker', inLine);
  if (whenIdle === 'watches') return listing('taskSeeker', watching, { idle: blamed('wakes all of them') });
  const idle = { literals: [jitters ? 2 * sleepMs : sleepMs] };
  if (skipsClaimed) return listing('taskSeeker', skipping, { idle: { ...idle, ...blamed('polls again, forever') } });
  return listing('taskSeeker', jitters ? jitter : polling, { idle, list: blamed('even the taken ones') });
};
