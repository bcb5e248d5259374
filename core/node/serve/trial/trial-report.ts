/**
 * Draws a trial for a test's report: on the test's clock, and beside the test's service. It is a sequence diagram, because
 * on loopback a lost lock and the write after it are often too close together for a time axis.
 */
import * as v from 'valibot';
import { groupBy } from '../../../collections/group-by.ts';
import { isLoss } from '../../../incidents/ephemeral.ts';
import { locationsIn } from '../../../incidents/locations.ts';
import { svgFile } from '../../../pictures/shapes/in-page.ts';
import { markupOf } from '../../../pictures/shapes/svg.ts';
import { sequenceDrawings } from '../../../pictures/sequence/sequence-drawing.ts';
import {
  columnsOf,
  type Sequence,
  type SequenceOutcome,
  type SequencePeriod,
  type SequenceRow,
} from '../../../pictures/sequence/sequence.ts';
import { capitalize } from '../../../text/sentence.ts';
import { UsageError } from '../../../text/usage-error.ts';
import { stepsPage } from '../../docs/steps-page.ts';
import { preciseDateMs } from '../../wire/date-ms.ts';
import type { Cluster } from '../serve.ts';
import type { TrialEvent } from './journal.ts';
import type { LockHolding, RequestEvent, TestContext, TrialHistory, TrialReport } from './test-context.ts';
import { holdingsIn, isLost, type TrialHolding } from './trial-holdings.ts';
import { falseBeliefIn } from './trial-incident.ts';
import {
  columnOf,
  excerptOf,
  pageExcerpt,
  sequenceOf,
  stepOf,
  withGuess,
  type ExcerptSize,
  type ShownVerdict,
  type TrialStep,
} from './trial-steps.ts';
import { trialStory, type TrialStory } from './trial-story.ts';
import { captionsOf } from './trial-verdict.ts';
import type { Trial } from './trial.ts';

interface Source {
  trial: Trial<Cluster>;
  story: TrialStory;
  holdings: TrialHolding[];
  /** The holding that the first harmful write came too late for. */
  former: TrialHolding | undefined;
  /** When the test began, on the trial's clock. */
  zeroMs: number;
}

type ReportStep = TrialStep & { event?: TrialEvent; request?: string };

/** The picture should fit on a screen. The page has more. */
const pictureExcerpt: ExcerptSize = { before: 8, after: 1, faults: 3, clients: 4 };
/** No client has this name. */
const serviceColumn = '\0service';

const time = v.pipe(v.number(), v.finite());
const serviceEvent = v.object({
  atMs: time,
  request: v.string(),
  kind: v.picklist(['request', 'reply', 'note']),
  text: v.string(),
  label: v.string(),
  caller: v.optional(v.string()),
  isLost: v.boolean(),
  isHarm: v.boolean(),
});
const contextSchema = v.object({
  startedAtMs: time,
  failure: v.optional(v.string()),
  service: v.optional(v.object({ name: v.string(), events: v.array(serviceEvent) })),
});

/** @throws {UsageError} if the context, which may come over HTTP, has another shape. */
export function trialReport(trial: Trial<Cluster>, verdict: ShownVerdict, context: TestContext): TrialReport {
  if (!v.is(contextSchema, context))
    throw new UsageError('a figure needs the start of its test, such as {"startedAtMs": 1700000000000}');
  const source = sourceOf(trial, context);
  if (source.story.events.length === 0) return {};
  const title = titleOf(source);
  const claims = outcomesOf(source, verdict, context);
  const picture = { ...diagramOf(source, context, pictureExcerpt).sequence, claims };
  const { sequence, steps } = diagramOf(source, context, pageExcerpt);
  return {
    svg: markupOf(svgFile(sequenceDrawings(picture)('wide'), { title, heading: title })),
    html: stepsPage(sequence, steps, title, claims.map(({ text }) => text).join(' ')),
  };
}

function sourceOf(trial: Trial<Cluster>, { startedAtMs }: TestContext): Source {
  // A server that has run for hours may no longer agree with the machine's clock.
  const zeroMs = startedAtMs - preciseDateMs() + trial.nowMs();
  const story = trialStory(trial);
  const holdings = holdingsIn(trial, story);
  const starts = new Set(holdings.map(({ start }) => start));
  const events = story.events.filter((event) => event.type !== 'acquired' || starts.has(event));
  const [harm] = story.harmful;
  const over = holdings.filter(({ end }) => harm && !story.isBesideReader && end && end.atMs <= harm.atMs);
  // A client without a name can't be recognised on its next session.
  const former =
    over.findLast(({ start }) => columnOf(start, trial) === columnOf(harm!, trial)) ?? over.findLast(isLost);
  return { trial, story: { ...story, events }, holdings, former, zeroMs };
}

function titleOf({
  trial,
  story: {
    harmful: [harm],
    lock,
    isBesideReader,
    likelyName,
  },
  former,
}: Source): string {
  if (!harm) return 'ZooKeeper during the test';
  const who = columnOf(harm, trial);
  const write =
    harm.type === 'called'
      ? `${harm.session === undefined ? 'The service got' : `${who} sent`} ${harm.method} ${harm.path}`
      : `${withGuess(who, likelyName)} ${harm.type === 'delete' ? 'deleted' : 'wrote'} ${harm.path}`;
  if (isBesideReader) return `${write} while a reader held ${lock}`;
  if (!former) return `${write} without ${lock}`;
  const holder = columnOf(former.start, trial);
  if (holder !== who) return `${write} after ${holder} lost ${lock}`;
  return `${write} after ${isLost(former) ? 'losing' : 'releasing'} ${lock}`;
}

function outcomesOf(
  { trial, story }: Source,
  { why, claims }: ShownVerdict,
  { failure }: TestContext,
): SequenceOutcome[] {
  // A figure carries one verdict: that of a broken check, or else the test's own.
  if (failure !== undefined && story.lock === undefined) return [{ text: failure, look: 'harm' }];
  const lines = captionsOf({ why, claims }).slice(0, 6);
  const belief = falseBeliefIn(trial);
  if (belief !== undefined) lines.splice(1, 0, belief);
  const hasFailed = why !== '' || failure !== undefined;
  return lines.map((text, at) => ({ text, look: at === 0 && hasFailed ? 'harm' : 'plain' }));
}

function diagramOf(
  source: Source,
  { service }: TestContext,
  size: ExcerptSize,
): { sequence: Sequence; steps: ReportStep[] } {
  const { trial, story, holdings, former } = source;
  const [harm] = story.harmful;
  const earlier = holdings.filter(({ start }) => harm && start.atMs <= harm.atMs);
  const rivals = [earlier.at(-1), ...earlier.filter(({ end }) => !end || end.atMs > harm!.atMs)];
  const lost = harm ? former : holdings.findLast(isLost);
  const shown = excerptOf(story, trial, size, [lost?.start, lost?.end, ...rivals.map((rival) => rival?.start)]);
  const hasArrows = service !== undefined && harm?.type === 'called' && harm.session !== undefined;
  const own = shown
    .map((event) => ({ ...reportStep(event, source), event }))
    .map((step) => (hasArrows ? withArrow(step) : step));
  const beside = service && !hasArrows ? serviceSteps(service, own, size) : [];
  const steps: ReportStep[] = [...own, ...beside].sort((a, b) => a.row.atMs - b.row.atMs);
  const all = story.events.length + (service && !hasArrows ? service.events.length : 0);
  const { columns, omitted, ...rest } = sequenceOf(
    steps,
    [
      ...shown.map((event) => columnOf(event, trial)),
      ...beside.flatMap(({ row }) => columnsOf(row)).filter((column) => column !== serviceColumn),
    ],
    story,
    all,
  );
  const sequence: Sequence = {
    ...rest,
    columns: hasArrows || beside.length > 0 ? [{ id: serviceColumn, name: service!.name }, ...columns] : columns,
    periods: [...lockBars(source, steps), ...requestBars(steps)],
    times: 'precise',
    omitted: `Times count from the start of the test. ${omitted}`,
  };
  return { sequence, steps };
}

/** Like `stepOf`, but it says what the event means for a lock. */
function reportStep(event: TrialEvent, { trial, story, holdings, former, zeroMs }: Source): TrialStep {
  const step = stepOf(event, story, trial, Math.min(zeroMs, event.atMs));
  const { atMs, seqs } = step.row;
  const note = ({ start }: TrialHolding, look: 'plain' | 'risk', text: string): TrialStep => {
    const column = columnOf(start, trial);
    return { text: `${column} ${text}.`, row: { is: 'note', atMs, seqs, column, look, text: capitalize(text) } };
  };
  if (event === story.harmful[0]) return { ...step, row: { ...step.row, decisive: 'The check breaks here' } };
  const inherited = holdings.find(({ start, isInherited }) => isInherited && start === event);
  if (inherited) return note(inherited, 'plain', `has held ${inherited.start.path} since before the test`);
  const ended = holdings.filter(({ end }) => end === event);
  const [first] = ended;
  if (!first || !(isLost(first) || first === former)) return step;
  const share = trial.observer.incidentAt(first.start.path)?.purpose === 'semaphore' ? 'its permit of ' : '';
  const locks = share + first.start.path + (ended.length > 1 ? ` and ${ended.length - 1} more` : '');
  if (!isLost(first)) return note(first, 'risk', `releases ${locks}`);
  const cause = event.type === 'expired' ? 'its session expires' : `${columnOf(event, trial)} deletes its znode`;
  return note(first, 'risk', `loses ${locks}: ${cause}`);
}

/** Draws a request whose sender is known as a message to the service. */
function withArrow(step: ReportStep): ReportStep {
  if (step.event?.type !== 'called' || step.event.session === undefined || step.row.is !== 'note') return step;
  const { column, look, text, ...row } = step.row;
  const message = { from: column, to: serviceColumn, isReply: false, text: text.replace(/^Sends /, '') };
  return { ...step, row: { ...row, ...message, is: 'message', look: look === 'harm' ? 'harm' : 'request' } };
}

/** The requests closest to what went wrong. */
function serviceSteps(
  { events }: NonNullable<TestContext['service']>,
  own: readonly TrialStep[],
  size: ExcerptSize,
): ReportStep[] {
  const rows = own.map(({ row }) => row);
  const harmMs = rows.find(({ look }) => look === 'harm')?.atMs ?? Infinity;
  const cause = rows.findLast(({ look, atMs }) => (look === 'risk' || look === 'fault') && atMs <= harmMs);
  const focusMs = cause?.atMs ?? Math.min(harmMs, events.at(-1)?.atMs ?? 0);
  const distanceMs = (request: RequestEvent[]) =>
    Math.max(0, request[0]!.atMs - focusMs, focusMs - request.at(-1)!.atMs);
  const requests = [...groupBy(events, ({ request }) => request).values()].sort(
    (a, b) => distanceMs(a) - distanceMs(b),
  );
  return requests
    .slice(0, size.before / 4)
    .flat()
    .map((event) => ({ text: `${event.text}.`, row: requestRow(event), request: event.request }));
}

function requestRow({ atMs, kind, label, caller = serviceColumn, isLost, isHarm }: RequestEvent): SequenceRow {
  const row = { atMs, seqs: [0, 0] satisfies SequenceRow['seqs'], text: label };
  if (kind === 'note') return { ...row, is: 'note', column: caller, look: isHarm ? 'harm' : 'plain' };
  const message = { ...row, is: 'message', ...(isLost && { course: 'lost' as const }) } as const;
  return kind === 'reply'
    ? { ...message, from: serviceColumn, to: caller, isReply: true, look: 'neutral' }
    : { ...message, from: caller, to: serviceColumn, isReply: false, look: 'request' };
}

function requestBars(steps: readonly ReportStep[]): SequencePeriod[] {
  const requests = steps.map(({ request }) => request);
  return [...new Set(requests)].flatMap((request) =>
    request === undefined
      ? []
      : { column: serviceColumn, look: 'works', from: requests.indexOf(request), to: requests.lastIndexOf(request) },
  );
}

/** A bar for each holding of a client that is shown, and a red one from the end of the culprit's to its write. */
function lockBars({ trial, story, holdings, former, zeroMs }: Source, steps: readonly ReportStep[]): SequencePeriod[] {
  const rows = new Map(steps.map(({ event }, row) => [event, row]));
  const placeOf = (event: TrialEvent | undefined) =>
    (event && rows.get(event)) ?? steps.findLastIndex(({ row }) => !event || row.atMs <= event.atMs - zeroMs) + 0.5;
  const bar = (look: SequencePeriod['look'], start: TrialEvent, from: TrialEvent, to: TrialEvent | undefined) => ({
    column: columnOf(start, trial),
    look,
    from: Math.max(0, placeOf(from)),
    to: placeOf(to),
  });
  const [harm] = story.harmful;
  // Without a broken check beside it, green would suggest that the test went well.
  const columns = new Set(steps.flatMap(({ row }) => columnsOf(row)));
  const spansRow = ({ start, end }: TrialHolding): boolean => Math.ceil(placeOf(start)) <= placeOf(end);
  const bars = holdings
    .filter((holding) => rows.has(holding.start) || (columns.has(columnOf(holding.start, trial)) && spansRow(holding)))
    .map(({ start, end }) => bar(harm ? 'holds' : 'status', start, start, end));
  const isCulprit = former && columnOf(former.start, trial) === columnOf(harm!, trial);
  return isCulprit ? [...bars, bar('harms', former.start, former.end!, harm)] : bars;
}

const most = { notes: 200, holdings: 1000 };

/** @param startedAtMs zero on the test's clock, in milliseconds since 1970. */
export function trialHistory(trial: Trial<Cluster>, startedAtMs: number): TrialHistory {
  const source = sourceOf(trial, { startedAtMs });
  const holdings = allHoldings(source);
  const losers = new Set(holdings.flatMap(({ session, loss }) => (loss === undefined ? [] : session)));
  const isNotable = (event: TrialEvent): boolean =>
    'fault' in event ||
    (event.type === 'expired' && !losers.has(event.session)) ||
    (event.type !== 'called' && event === source.story.harmful[0]);
  const notes = source.story.events
    .filter(isNotable)
    .slice(-most.notes)
    .map((event) => reportStep(event, source))
    .map(({ row, text }) => ({ atMs: row.atMs, text: `ZooKeeper · ${text.slice(0, -1)}` }));
  return { holdings, notes };
}

/** Those of every lock, with or without a check, in order. */
function allHoldings({ trial: { observer }, zeroMs }: Source): LockHolding[] {
  const locks = locationsIn(observer.queues()).filter(({ purpose }) => purpose !== 'list');
  return locks
    .flatMap(({ path: lock, purpose, queue }) =>
      queue.ephemerals.flatMap((ephemeral): LockHolding[] => {
        const { session, heldFromMs, toMs, removedBy } = ephemeral;
        if (heldFromMs === undefined) return [];
        const remover = removedBy === undefined ? 'another client' : observer.nameOf(removedBy);
        const cause = ephemeral.end === 'expired' ? 'its session expires' : `${remover} deletes its znode`;
        const loss = isLoss(ephemeral) ? cause : undefined;
        // A znode's times are rounded down to whole milliseconds, which would put its loss before the fault that caused it.
        const [fromMs, endMs] = [heldFromMs + 1 - zeroMs, toMs === undefined ? undefined : toMs + 1 - zeroMs];
        return [
          {
            who: observer.nameOf(session),
            session,
            lock,
            kind: purpose === 'semaphore' ? purpose : 'lock',
            fromMs,
            toMs: endMs,
            loss,
          },
        ];
      }),
    )
    .sort((a, b) => a.fromMs - b.fromMs)
    .slice(-most.holdings);
}
