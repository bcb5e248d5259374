import { wordedFor } from '../../frame/chart/scene.ts';
import { machineTitle } from '../../frame/chart/words.ts';
import {
  type DrawingSize,
  type InPageOptions,
  type PageDrawing,
  svgFile,
  svgInPage,
  timelineDrawing,
} from '../../frame/figure/in-page.ts';
import type { Theme } from '../../frame/figure/paint.ts';
import type { Element } from '../../frame/figure/svg.ts';
import { excerptOf } from '../../frame/sequence/excerpt.ts';
import { mermaidSequence } from '../../frame/sequence/mermaid-sequence.ts';
import { rowsShowing, type Sequence } from '../../frame/sequence/sequence.ts';
import { momentOf, positionAt, type StagePosition } from '../../frame/stage/playback.ts';
import type { Stage } from '../../frame/stage/stage.ts';
import { chartDrawing, machineDrawing } from '../../frame/views/chart-drawings.ts';
import { sequenceDrawing, stageDrawing, withFootnote } from '../../frame/views/drawings.ts';
import { mermaidDiagram } from '../../frame/views/mermaid-diagram.ts';
import { formatClock, formatTimeOfDay } from '../../text/duration.ts';
import { suggestOrList } from '../../text/did-you-mean.ts';
import { UsageError } from '../wire/usage-error.ts';
import { chooseMachine, findChart, usedPart } from './charts.ts';
import { readAt } from './read-at.ts';
import type { ResolvedRun } from './resolve-run.ts';

export interface ViewRequest {
  /** `timeline`, `stage`, `messages` or `statechart`. Defaults to the timeline, or with `machine` to the statechart. */
  view?: string | undefined;
  /** A participant, a machine's id, or both: `ana`, `session`, `ana/session`. */
  machine?: string | undefined;
  /** A time such as `12s`, or the number of a beat of the lesson's story. */
  at?: string | undefined;
  theme?: Theme | undefined;
  /** For a file: the drawing that fits a phone. */
  narrow?: boolean | undefined;
  /** For Mermaid: every state and transition, however wide the diagram gets. */
  'full-size'?: boolean | undefined;
}

export interface StaticView {
  title: string;
  /** At least one. `time` is `atMs` as it is shown, and `text` a sentence. */
  stops: readonly { atMs: number; time: string; text: string }[];
  /** The index of the stop to show first. */
  initial: number;
  /** @returns an `<svg>` for a page, of the same size at every stop, or one for a file of its own. */
  draw: (stop: number, size: DrawingSize | 'file') => Element;
}

/** What a view shows of a run. */
interface Shown {
  /** Indexes of the stage's steps. */
  steps: number[];
  /** The step to show if no time is asked for. */
  usual: number;
  /** Nothing later is drawn, though the run may idle on for minutes. */
  endMs?: number | undefined;
  draw: (position: StagePosition, size: DrawingSize) => PageDrawing;
}

const views = { timeline: showTimeline, stage: showStage, messages: showMessages, statechart: showChart };

/** @throws {UsageError} */
export function readView({ machine, view }: ViewRequest, usual = 'timeline'): keyof typeof views {
  view ??= machine === undefined ? usual : 'statechart';
  if (!Object.hasOwn(views, view))
    throw new UsageError(`there is no view "${view}"; ${suggestOrList(view, Object.keys(views), 'the views are')}`);
  if (machine !== undefined && view !== 'statechart')
    throw new UsageError(`a machine can be chosen only for the view "statechart", not for "${view}"`);
  return view as keyof typeof views;
}

/** @param run undefined for the chart of `request.machine` alone. @throws {UsageError} */
export function staticView(run: ResolvedRun | undefined, request: ViewRequest = {}): StaticView {
  const view = readView(request);
  if (!run) return machineAlone(request);
  const stage = run.stage();
  const asked = askedPosition(run, view, request);
  const { steps, usual, endMs = Infinity, draw } = views[view](run, asked, request);
  const initial = Math.max(
    0,
    steps.findLastIndex((step) => step <= (asked?.step ?? usual)),
  );
  const positions = steps.map((step): StagePosition => (step === asked?.step ? asked : { step }));
  const { clockMs } = run.figure;
  const timeOf = (atMs: number) => (clockMs === undefined ? formatClock(atMs) : formatTimeOfDay(clockMs + atMs, 2));
  const stops = positions.map(({ step, atMs = stage.steps[step]!.atMs }) => ({
    atMs,
    time: timeOf(Math.min(atMs, endMs)),
    text: stage.steps[step]!.text,
  }));
  // A file has no page around it to say which moment it shows.
  const captionOf = (stop: number) => {
    const { atMs, text } = stage.steps[steps[stop]!]!;
    return view === 'stage' || view === 'statechart' ? `${timeOf(atMs)}: ${text}` : undefined;
  };
  const options = { ...request, title: run.title, heading: run.heading };
  return {
    title: run.title,
    stops,
    initial,
    draw: (stop, size) => paint((fitting) => draw(positions[stop]!, fitting), size, options, captionOf(stop)),
  };
}

/** @returns the run's sequence diagram, or the machine's state diagram. @throws {UsageError} */
export function mermaidOf(run: ResolvedRun | undefined, request: ViewRequest = {}): string {
  const view = readView(request, 'messages');
  if (run && view === 'messages') return mermaidSequence(excerptAround(run, askedPosition(run, view, request)));
  if (view !== 'statechart')
    throw new UsageError(`Mermaid can show the views "messages" and "statechart", not "${view}"`);
  if (request.at !== undefined)
    throw new UsageError("--at does not apply to Mermaid's state diagram, which shows no run");
  const id = run ? chooseMachine(run.stage(), request.machine).machine.id : request.machine;
  const chart = findChart(id ?? '');
  if (request['full-size']) return mermaidDiagram(chart.whole!);
  return mermaidDiagram(run ? usedPart(chart, run.stage(), request.machine) : chart.overview.diagram);
}

function askedPosition(run: ResolvedRun, view: string, { at }: ViewRequest): StagePosition | undefined {
  if (at === undefined) return undefined;
  const endMs = Math.max(run.figure.endMs, view === 'timeline' ? 0 : run.stage().steps.at(-1)!.atMs);
  return positionAt(run.stage(), readAt(at, run, endMs));
}

function machineAlone(request: ViewRequest): StaticView {
  if (request.machine === undefined) throw new UsageError('name a run, or a machine such as "session"');
  if (request.at !== undefined) throw new UsageError('--at does not apply to a machine without a run');
  const chart = findChart(request.machine);
  const title = `The ${machineTitle(chart)} machine`;
  const draw: StaticView['draw'] = (_stop, size) =>
    paint((fitting) => machineDrawing(chart.overview, fitting), size, { ...request, title });
  return { title, stops: [{ atMs: 0, time: '', text: `${title}.` }], initial: 0, draw };
}

function paint(
  draw: (size: DrawingSize) => PageDrawing,
  size: DrawingSize | 'file',
  options: InPageOptions & ViewRequest,
  fileCaption?: string,
): Element {
  if (size !== 'file') return svgInPage(draw(size), size, options);
  const drawing = draw(options.narrow ? 'narrow' : 'wide');
  return svgFile(fileCaption === undefined ? drawing : withFootnote(drawing, fileCaption), options);
}

/** As a share of the time axis: about a pixel. */
const momentShare = 0.002;

/** The figure may end before the run does. Its last stop shows all of it. */
function showTimeline({ figure, stage }: ResolvedRun, asked?: StagePosition): Shown {
  const all = stage().steps;
  const last = positionAt(stage(), figure.endMs).step;
  const first = figure.startMs ? positionAt(stage(), figure.startMs).step : 0;
  // A step is drawn a moment after it happens, so that the picture shows what its sentence announces.
  const justAfter = (step: number) => {
    const { atMs } = all[step]!;
    return atMs + Math.min(figure.endMs * momentShare, ((all[step + 1]?.atMs ?? Infinity) - atMs) / 2);
  };
  const timeOf = (step: number) => {
    if (step === asked?.step) return all[step]!.atMs;
    return step === last ? figure.endMs : justAfter(step);
  };
  return {
    steps: [...all.keys()].slice(first, last + 1),
    usual: last,
    draw: ({ step, atMs = timeOf(step) }, size) => timelineDrawing(figure, size, Math.max(atMs, figure.startMs ?? 0)),
  };
}

function showStage(run: ResolvedRun): Shown {
  const stage = run.stage();
  return {
    steps: [...stage.steps.keys()],
    usual: keyStep(stage) ?? Math.max(0, stage.steps.length - 2),
    draw: (position, size) => stageDrawing(stage, position, size),
  };
}

/** Every stop has the whole diagram. All but the last mark their rows, and a step without any is passed over. */
function showMessages(run: ResolvedRun, asked?: StagePosition): Shown {
  const excerpt = excerptAround(run, asked);
  const all = run.stage().steps;
  const usual = all.length - 1;
  const marks = all.map(({ seq }, step) => rowsShowing(excerpt, (all[step - 1]?.seq ?? -1) + 1, seq));
  // The first step comes before any message, and leads the reader to the top.
  if (excerpt.rows.length > 0) marks[0] ??= [0, 0];
  const steps = [...all.keys()].filter((step) => marks[step] || [0, asked?.step, usual].includes(step));
  return {
    steps,
    usual,
    endMs: all.at(-2)?.atMs,
    draw: ({ step }, size) => sequenceDrawing(excerpt, size, step === usual ? undefined : marks[step]),
  };
}

function excerptAround(run: ResolvedRun, asked: StagePosition | undefined): Sequence {
  const stage = run.stage();
  return excerptOf(run.sequence(), stage.steps[asked?.step ?? keyStep(stage) ?? 0]!.seq);
}

function showChart(run: ResolvedRun, _asked: StagePosition | undefined, request: ViewRequest): Shown {
  const stage = run.stage();
  const { machine, box } = chooseMachine(stage, request.machine);
  const chart = wordedFor(findChart(machine.id), machine);
  const draw: Shown['draw'] = (position, size) => {
    const { now } = momentOf(stage, position);
    return chartDrawing(chart, { stage, machine, box, now, since: stage.steps[position.step - 1] ?? now }, size);
  };
  return { ...showStage(run), draw };
}

/** @returns the first step that an `expect` names, preferably one with harm; or else the first harm. */
function keyStep({ steps }: Stage): number | undefined {
  const named = steps.slice(1, -1).filter(({ expected }) => expected);
  const step = named.find(({ isHarm }) => isHarm) ?? named[0] ?? steps.find(({ isHarm }) => isHarm);
  return step && steps.indexOf(step);
}
