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
    return stepsPage(sequence, steps, titleOf(given), captionOf(given, failure));
  }
  const played = judgeCalls(run!.trace, true, setup!.offsetMs);
  const shown = setup!.offsetMs === undefined ? textRun(played) : onTestClock(played);
  const view = size > mostInSequence || setup!.offsetMs !== undefined ? 'timeline' : 'messages';
  if (failure === undefined || verdictOfCalls(played).status === 'broken')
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
  const text = captionOf(played, failure);
  const claims: SequenceOutcome[] = text === title ? [] : [{ text, look: 'harm' }];
  return markupOf(svgFile(sequenceDrawings({ ...sequence, claims })('wide'), { title, heading: title }));
}

function titleOf(played: TextRun): string {
  return `Requests to ${serviceNamesOf(played).inSentence}${played.setup!.offsetMs === undefined ? '' : ' during the test'}`;
}

/**
 * A figure carries one verdict: its own run's if that run is broken or has failed the test, and otherwise the test's. What a
 * test left untested by failing early would only distract from its failure.
 */
function captionOf(played: TextRun, failure: string | undefined): string {
  const verdict = verdictOfCalls(played);
  const why = summaryOf(verdict);
  return failure === undefined || verdict.status === 'broken' || failure.endsWith(why) ? why : failure;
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
