import { charts, views } from 'zootrope:view-files';
import { type FenceSpec, SettingError } from '../../core/embedding/fence/figure-spec.ts';
import {
  asSettingError,
  figureView,
  lineOfView,
  ownMachineOf,
  requestIn,
} from '../../core/embedding/fence/figure-view.ts';
import { askedTime } from '../../core/embedding/fence/read-at.ts';
import { readElement } from '../../core/embedding/fence/read-spec.ts';
import type { ResolvedRun } from '../../core/embedding/fence/resolved-run.ts';
import { machineAlone, readView, unknownMachine, type ViewRequest } from '../../core/embedding/fence/view-request.ts';
import type { ChartGraph } from '../../core/pictures/statechart/chart.ts';
import type { ReadyView, RunViewName } from '../../core/pictures/views/view.ts';
import type { MachineInput } from '../../core/pictures/views/machine.ts';
import { loadBuilder } from '../stage/load-builder.ts';
import { loadPainter } from '../stage/load-painter.ts';
import type { CaptionedView, ViewOrder } from './captioned-view.ts';
import { missing } from './not-loaded.ts';
import { noteFor } from './report-problems.ts';

type TitledView = Omit<CaptionedView, 'caption'>;
type ViewLoader = (run: ResolvedRun, request: ViewRequest, order: ViewOrder) => Promise<ReadyView>;

/** Loads each view and its input. Node's table is in core/node/views/static-view.ts. */
const loaders: Record<RunViewName, ViewLoader> = {
  async timeline({ figure, stage }, _request, { drawTimeline }) {
    const view = await views.timeline();
    return (at) => view.showTimeline({ figure, stage: stage(), drawTimeline }, at);
  },
  async stage({ figure, stage, scene, inLesson }) {
    const name = scene?.drawing?.name;
    const [view, builder, painter] = await Promise.all([views.stage(), loadBuilder(name), loadPainter(name)]).catch(
      missing,
    );
    return (at) => view.showStage({ figure, stage: stage(), inLesson: inLesson?.(builder, painter) }, at);
  },
  async messages({ figure, stage, sequence }) {
    const view = await views.messages();
    return (at) => view.showMessages({ figure, stage: stage(), sequence: sequence() }, at);
  },
  async statechart({ figure, stage }, request) {
    const view = await views.statechart();
    const { machine, box } = view.chooseMachine(stage(), request.machine);
    const chart = await loadChart(machine.id);
    return (at) => view.showStatechart({ figure, stage: stage(), machine, box, chart }, at);
  },
};

/** @param run undefined for a machine alone. @throws {SettingError} */
export async function loadView(spec: FenceSpec, run: ResolvedRun | undefined, order: ViewOrder): Promise<TitledView> {
  // Refuses a machine from a file.
  ownMachineOf(spec, !run);
  const request = requestIn(spec);
  try {
    if (run) {
      const show = await loaders[readView(request)](run, request, order);
      return { ...figureView(spec, ({ at }) => show(askedTime(at, run))), title: run.title };
    }
    const [view, chart] = await Promise.all([views.machine(), loadChart(machineAlone(request))]);
    // Refuses a moment.
    figureView(spec, machineAlone);
    return view.showMachine(chart);
  } catch (error) {
    throw asSettingError(error, lineOfView(spec));
  }
}

async function loadChart(id: string): Promise<ChartGraph & MachineInput> {
  if (!Object.hasOwn(charts, id)) throw unknownMachine(id, Object.keys(charts));
  return (await charts[id]!().catch(missing)).default;
}

/** Reads the element's settings for `load`. @throws with the first mistake and its line. */
export async function withSpec(
  { read, text }: ViewOrder,
  load: (spec: FenceSpec) => Promise<CaptionedView>,
): Promise<CaptionedView> {
  const spec = readElement(read, text, 0);
  if (spec.mistakes?.[0]) throw noteFor(spec.mistakes[0]);
  try {
    return await load(spec);
  } catch (error) {
    throw error instanceof SettingError ? noteFor(error) : error;
  }
}
