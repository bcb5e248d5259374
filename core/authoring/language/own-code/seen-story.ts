/** What a service saw over HTTP, short enough for a test's failure message. */
import { ownRequestsOf } from '../../../analysis/facts/requests.ts';
import { isDecisive } from '../../../pictures/sequence/sequence.ts';
import { counted } from '../../../text/count.ts';
import { formatDuration } from '../../../text/duration.ts';
import { formatList } from '../../../text/sentence.ts';
import type { TextRun } from '../run.ts';
import { seenSteps, serviceNamesOf, type SeenRun, type SeenStep } from './seen-steps.ts';
import { storyLine } from './story.ts';

const most = { lines: 24, earlierFaults: 4, senders: 5 };

/** Of many steps, it tells the faults, and those that lead up to the harm or else to the end. */
export function seenStory(played: SeenRun, steps: readonly SeenStep[] = seenSteps(played)): string {
  const { start, end } = windowOf(steps, most.lines);
  const faults = steps.slice(0, start).filter(({ row }) => row.look === 'fault');
  const shownFaults = faults.slice(0, most.earlierFaults);
  const lineOf = ({ row, text }: SeenStep): string => storyLine(row.atMs, text);
  const gap = (lines: number): string[] => (lines > 0 ? [`           … ${counted(lines, 'more lines')}`] : []);
  return [
    totals(played),
    ...shownFaults.map(lineOf),
    ...gap(start - shownFaults.length),
    ...steps.slice(start, end).map(lineOf),
    ...gap(steps.length - end),
    ...clockNote(played),
  ].join('\n');
}

/** @returns the bounds of at most `size` steps, most of which come before the decisive one. Without one, those of the last. */
export function windowOf(steps: readonly SeenStep[], size: number): { start: number; end: number } {
  const decisive = steps.findIndex(({ row }) => isDecisive(row));
  const end = Math.min(steps.length, Math.max(size, decisive < 0 ? Infinity : decisive + 3));
  return { start: Math.max(0, end - size), end };
}

function totals(played: SeenRun): string {
  const { run, facts } = played;
  const senders = [...ownRequestsOf(run!.trace).keys()].map((id) => facts?.get(id)?.sender);
  const names = [...new Set(senders)].filter((sender) => sender !== undefined);
  const list = names.length > most.senders ? counted(names.length, 'senders') : formatList(names);
  const from = names.length > 0 && !senders.includes(undefined) ? `, from ${list}` : '';
  return `${run!.capitalize(serviceNamesOf(played).inSentence)} was sent ${counted(senders.length, 'requests')}${from}.`;
}

/** An expectation's time stays on the text's clock, so the reader needs both to compare it with the story. */
function clockNote({ script, setup, run }: TextRun): string[] {
  if (setup!.offsetMs === undefined) return [];
  const limitsMs = script.expects.flatMap(({ claim: { bound } }) =>
    bound && 'atMs' in bound.than ? bound.than.atMs : [],
  );
  const limits = [...new Set(limitsMs)]
    .filter(Number.isFinite)
    .map((atMs) => ` The scenario’s ${formatDuration(atMs)} is ${run!.instant(atMs)} here.`);
  return [`Times count from the start of the test.${limits.join('')}`];
}
