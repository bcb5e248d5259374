/** A crowd's run has thousands of calls, so its steps tell only how the service is, and how the users fare. */
import { isAnswered, requestsIn } from '../../../core/analysis/facts/calls.ts';
import { stepsOf } from '../../../core/analysis/facts/steps.ts';
import { bisect } from '../../../core/collections/bisect.ts';
import { range } from '../../../core/collections/range.ts';
import { addressOf } from '../../../core/pictures/stage/read/actors.ts';
import type { Run } from '../../../core/pictures/stage/read/run.ts';
import type { StageStep } from '../../../core/pictures/stage/stage.ts';
import { instantOf } from '../../../core/pictures/stage/track.ts';
import { counted } from '../../../core/text/count.ts';
import { formatDuration } from '../../../core/text/duration.ts';
import { numberOf } from '../../../core/trace/fields.ts';

const everyMs = 5000;

/** @returns undefined unless a crowd asks. */
export function crowdSteps({ actors, trace, harms, verdict, nameOf }: Run): StageStep[] | undefined {
  const users = addressOf(actors, 'arrivals');
  const focus = addressOf(actors, 'workerQueue');
  if (users === undefined || focus === undefined) return undefined;
  const { records } = trace;
  const end = records.at(-1)!;
  const questions = requestsIn(stepsOf(trace, users));
  const tallies = range(end.atMs, everyMs).map((atMs) => {
    const asked = questions.filter(({ fromMs }) => fromMs <= atMs);
    const answered = asked.filter((question) => question.toMs <= atMs && isAnswered(question));
    const tally = `After ${formatDuration(atMs)}, the users have answers to ${answered.length} of ${counted(asked.length, 'questions')}.`;
    const seq = bisect(records, (record) => record.atMs > atMs) - 1;
    return { atMs, seq, text: atMs === 0 ? `The users’ questions go through the layers to ${nameOf(focus)}.` : tally };
  });
  const changes = stepsOf(trace, focus).flatMap((step) => {
    const serviceMs = numberOf(step.event, 'serviceMs');
    if (serviceMs === undefined) return [];
    return {
      ...instantOf(step),
      text: `A call to ${nameOf(focus)} now takes ${formatDuration(serviceMs)}.`,
      isFault: true,
    };
  });
  const result = { ...instantOf(end), text: `The result: ${verdict}`, ...(harms.length > 0 && { isHarm: true }) };
  const steps = [
    ...tallies.filter(({ atMs }) => atMs === 0 || !changes.some((change) => change.atMs === atMs)),
    ...changes,
  ];
  return [...steps.sort((a, b) => a.atMs - b.atMs), result].map((step) => ({ ...step, focus, messages: [] }));
}
