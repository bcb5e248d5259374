/** The page and the picture of a run of somebody's own code. In a test's fixture, they are on the test's clock. */
import { ownRequestsOf } from '../../analysis/facts/requests.ts';
import { verdictOfCalls } from '../../authoring/language/own-code/calls-verdict.ts';
import { judgeCalls } from '../../authoring/language/own-code/play-calls.ts';
import {
  seenSteps,
  serviceColumn,
  serviceNamesOf,
  type SeenRun,
  type SeenStep,
} from '../../authoring/language/own-code/seen-steps.ts';
import { windowOf } from '../../authoring/language/own-code/seen-story.ts';
import type { TextRun } from '../../authoring/language/run.ts';
import { groupBy } from '../../collections/group-by.ts';
import type { ResolvedRun } from '../../embedding/fence/resolved-run.ts';
import { textRun } from '../../embedding/fence/text-run.ts';
import { sequenceDrawings } from '../../pictures/sequence/sequence-drawing.ts';
import {
  columnsOf,
  isAcross,
  isDecisive,
  type Sequence,
  type SequenceOutcome,
  type SequencePeriod,
} from '../../pictures/sequence/sequence.ts';
import { svgFile } from '../../pictures/shapes/in-page.ts';
import { markupOf } from '../../pictures/shapes/svg.ts';
import type { Timeline } from '../../pictures/timeline/timeline.ts';
import { summaryOf } from '../../text/verdict.ts';
import { steppablePage } from '../docs/steppable-page.ts';
import { stepsPage } from '../docs/steps-page.ts';
import { staticView } from '../views/static-view.ts';

/** The service's steps, merged with what else is known of its callers. */
export interface CallsStory {
  steps: SeenStep[];
  /** What lasts, such as holding a lock. Times are those of the steps' rows. */
  spans: (Pick<SequencePeriod, 'column' | 'look'> & { fromMs: number; toMs: number })[];
}

/** With more requests, the pattern over time says more than the single messages. */
const mostInSequence = 10;
/** A picture should fit on a screen. */
const mostRows = { picture: 16, page: 60 };

/** @param story of a test that has failed. @param failure why it failed, unless this run failed it. */
export function callsPage(given: SeenRun, story?: CallsStory, failure?: string): string {
  const { run, setup, facts } = given;
  const { size } = ownRequestsOf(run!.trace);
  const knowsMore = story !== undefined || Boolean(facts?.size);
  if (size > 0 && size <= mostInSequence && (knowsMore || setup!.offsetMs !== undefined)) {
    const { sequence, shown } = diagramOf(given, story ?? { steps: seenSteps(given), spans: [] }, mostRows.page);
    const steps = shown.map(({ text, row }) => ({ text: `${text}.`, row }));
    return stepsPage(sequence, steps, titleOf(given), captionsOf(given, failure).join(' '));
  }
  const played = judgeCalls(run!.trace, true, setup!.offsetMs);
  const shown = setup!.offsetMs === undefined ? textRun(played) : onTestClock(played);
  const view = size > mostInSequence || setup!.offsetMs !== undefined ? 'timeline' : 'messages';
  if (failure === undefined || played.script.expects.length > 0)
    return steppablePage(staticView(shown, { view }), shown.lead);
  const title = titleOf(given);
  const shownView = staticView({ ...shown, title }, { view });
  const stops = shownView.stops.map((stop) => (stop.text.includes(shown.lead) ? { ...stop, text: failure } : stop));
  return steppablePage({ ...shownView, title, stops }, failure);
}

/**
 * @param failure why the test failed, unless this run failed it.
 * @returns an SVG of the messages around what broke, or else of the last ones; undefined if there was no request.
 */
export function callsPicture(played: SeenRun, story: CallsStory, failure: string | undefined): string | undefined {
  if (ownRequestsOf(played.run!.trace).size === 0) return undefined;
  const { sequence } = diagramOf(played, story, mostRows.picture);
  const title = sequence.rows.some(isDecisive) ? summaryOf(verdictOfCalls(played)) : titleOf(played);
  const claims = captionsOf(played, failure)
    .filter((text) => text !== title)
    .map((text, at): SequenceOutcome => ({ text, look: at === 0 ? 'harm' : 'plain' }));
  return markupOf(svgFile(sequenceDrawings({ ...sequence, claims })('wide'), { title, heading: title }));
}

function titleOf(played: TextRun): string {
  return `Requests to ${serviceNamesOf(played).inSentence}${played.setup!.offsetMs === undefined ? '' : ' during the test'}`;
}

/** Advice about a run that holds would distract from a failure, and without an expectation it would only say that nothing goes wrong. */
function captionsOf(played: TextRun, failure: string | undefined): string[] {
  const verdict = verdictOfCalls(played);
  const why = summaryOf(verdict);
  if (failure === undefined || failure.endsWith(why)) return [why];
  if (verdict.status !== 'holds') return [failure, why];
  return played.script.expects.length > 0 ? [failure, why.split(/(?<=\.) /)[0]!] : [failure];
}

function diagramOf(
  played: TextRun,
  { steps, spans }: CallsStory,
  size: number,
): { sequence: Sequence; shown: SeenStep[] } {
  const { start, end } = windowOf(steps, size);
  const shown = steps.slice(start, end);
  const rows = shown.map(({ row }) => row);
  const callers = [...new Set(rows.filter((row) => !isAcross(row)).flatMap(columnsOf))]
    .filter((id) => id !== serviceColumn)
    .map((id) => ({ id, name: id }));
  const service = { id: serviceColumn, name: serviceNamesOf(played).alone };
  // The service stands among its callers, so that few arrows cross another lifeline.
  const columns = callers.toSpliced(Math.ceil(callers.length / 2), 0, service);
  const placeOf = (column: string, atMs: number): number => {
    const own = rows.findLastIndex((row) => row.atMs === atMs && columnsOf(row).includes(column));
    return own >= 0 ? own : rows.findLastIndex((row) => row.atMs <= atMs) + 0.5;
  };
  const requests = [...groupBy(steps, ({ request }) => request)].flatMap(([request, own]): CallsStory['spans'] => {
    const { row } = own[0]!;
    const hasArrived = request !== undefined && row.is === 'message' && row.course !== 'lost';
    return hasArrived ? [{ column: serviceColumn, look: 'works', fromMs: row.atMs, toMs: own.at(-1)!.row.atMs }] : [];
  });
  const periods = [...spans, ...requests]
    .map(({ column, look, fromMs, toMs }) => ({
      column,
      look,
      from: placeOf(column, fromMs),
      to: placeOf(column, toMs),
    }))
    .filter(({ column, from, to }) => from < to && columns.some(({ id }) => id === column));
  const omitted = [
    ...(played.setup!.offsetMs === undefined ? [] : ['Times count from the start of the test.']),
    ...(shown.length < steps.length ? [`Shows rows ${start + 1} to ${end} of ${steps.length}.`] : []),
  ].join(' ');
  return { sequence: { columns, rows, periods, loops: [], times: 'precise', ...(omitted && { omitted }) }, shown };
}

function onTestClock(played: TextRun): ResolvedRun {
  const run = textRun(played);
  const shift = (atMs: number) => Math.max(0, atMs + played.setup!.offsetMs!);
  const stage = run.stage();
  // The first step only introduces the run.
  const steps = stage.steps.map((step, at) => ({ ...step, atMs: at === 0 ? 0 : shift(step.atMs) }));
  const figure = shifted({ startMs: 0, ...run.figure }, shift) as Timeline;
  // An axis of less than a second would count from its own start.
  figure.endMs = Math.max(figure.endMs, figure.startMs! + 1001);
  return { ...run, figure, stage: () => ({ ...stage, steps }) };
}

/** In a `Timeline`, every number in milliseconds is an instant. */
function shifted(value: unknown, shift: (atMs: number) => number, key = ''): unknown {
  if (typeof value === 'number') return key.endsWith('Ms') ? shift(value) : value;
  if (Array.isArray(value)) return value.map((item) => shifted(item, shift));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, field]) => [name, shifted(field, shift, name)]));
}
