import { builderOf } from '../../../lessons/drawing-builders.ts';
import { painterOf } from '../../../lessons/drawing-painters.ts';
import { askedDesignTime, askedTime } from '../../embedding/fence/read-at.ts';
import type { ResolvedRun } from '../../embedding/fence/resolved-run.ts';
import { machineAlone, readView, type ViewRequest } from '../../embedding/fence/view-request.ts';
import { machineTitle } from '../../pictures/statechart/words.ts';
import { timelineDrawing } from '../../pictures/timeline/timeline-drawing.ts';
import { type DrawingSize, type InPageOptions, svgFile, svgInPage } from '../../pictures/shapes/in-page.ts';
import type { Element } from '../../pictures/shapes/svg.ts';
import type { Sequence } from '../../pictures/sequence/sequence.ts';
import { formatList } from '../../text/sentence.ts';
import { withFootnote } from '../../pictures/shapes/footnote.ts';
import type { ReadyView, RunViewName, ViewSteps } from '../../pictures/views/view.ts';
import { showEnding } from '../../pictures/views/ending.ts';
import { showMachine } from '../../pictures/views/machine.ts';
import { showMessages } from '../../pictures/views/messages.ts';
import { showSequence } from '../../pictures/views/sequence.ts';
import { showStage } from '../../pictures/views/stage.ts';
import { chooseMachine, showStatechart } from '../../pictures/views/statechart.ts';
import { showTimeline } from '../../pictures/views/timeline.ts';
import { drawEnding } from './ending.ts';
import { catalog, findChart, readStory } from './package-data.ts';

export interface StaticView extends Pick<ViewSteps, 'stops' | 'initial'> {
  title: string;
  /** @returns an `<svg>` for a page, of the same size at every stop, or one for a file of its own. */
  draw: (stop: number, size: DrawingSize | 'file') => Element;
}

/** Gives each view its input. It imports them all, since markdown-it can't wait; web/embed/load-view.ts loads one. */
const views: Record<RunViewName, (run: ResolvedRun, request: ViewRequest) => ReadyView> = {
  timeline:
    ({ figure, stage }) =>
    (at) =>
      showTimeline({ figure, stage: stage(), drawTimeline: timelineDrawing }, at),
  stage({ figure, stage, scene, inLesson }) {
    const input = { figure, stage: stage(), inLesson: inLesson?.(builderOf(scene), painterOf(scene)) };
    return (at) => showStage(input, at);
  },
  messages:
    ({ figure, stage, sequence }) =>
    (at) =>
      showMessages({ figure, stage: stage(), sequence: sequence() }, at),
  statechart({ figure, stage }, request) {
    const { machine, box } = chooseMachine(stage(), request.machine);
    return (at) => showStatechart({ figure, stage: stage(), machine, box, chart: findChart(machine.id) }, at);
  },
};

/** @param run undefined for the chart of `request.machine` alone. @throws {UsageError} */
export function staticView(run: ResolvedRun | undefined, request: ViewRequest = {}): StaticView {
  const name = readView(request);
  if (run) {
    const show = views[name](run, request);
    return painted(show(askedTime(request.at, run)), { ...request, title: run.title, heading: run.heading });
  }
  const chart = findChart(machineAlone(request));
  const view = showMachine({ name: machineTitle(chart), overview: chart.overview });
  return painted(view, { ...request, title: view.title });
}

/** @param id one of `lessonIds`. @param heading above a file, in place of the lesson's conclusion. */
export function staticEnding(id: string, request: ViewRequest = {}, heading?: string): StaticView {
  const lesson = catalog.lessons.find((known) => known.id === id)!;
  const view = showEnding(drawEnding(lesson, readStory(lesson)));
  return painted(view, { ...request, title: view.title, heading: heading ?? view.title });
}

/** A design's diagram. @throws {UsageError} */
export function staticSequence(sequence: Sequence, request: ViewRequest, caption?: string): StaticView {
  const view = showSequence(sequence, askedDesignTime(request.at, sequence.clockMs));
  const title = caption ?? formatList(sequence.columns.map(({ name }) => name));
  return painted(view, { ...request, title, heading: caption });
}

function painted({ stops, initial, drawing, footnote }: ViewSteps, options: InPageOptions & ViewRequest): StaticView {
  const draw: StaticView['draw'] = (stop, size) => {
    if (size !== 'file') return svgInPage(drawing(stop, size), size, options);
    const picture = drawing(stop, options.narrow ? 'narrow' : 'wide');
    return svgFile(footnote ? withFootnote(picture, footnote(stop)) : picture, options);
  };
  return { title: options.title, stops, initial, draw };
}
