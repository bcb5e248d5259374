import type { Figure } from '../../../core/frame/figure/figure.ts';
import type { Atlas, RemedyMap } from '../../../lessons/kit/map/atlas.ts';
import { knobsAt, type MapPoint } from '../../../lessons/kit/map/danger-map.ts';
import { textFragment } from '../../address/written.ts';
import { createRunWorker } from '../../run/job.ts';
import { askOnce, createWorker, failureMessage, type LazyWorker } from '../../worker.ts';
import { exploreLink } from '../course/course.ts';
import type { MapWorkerReply, TextJob } from './text.worker.ts';

interface Selection {
  sheet: RemedyMap;
  spot: MapPoint;
}

export interface SelectedRun extends Selection {
  figure: Figure;
  isHarmed: boolean;
  /** Opens this run in Explore or as text. */
  href: string;
}

export type TextWorker = LazyWorker<TextJob, MapWorkerReply>;

export const createTextWorker = (): TextWorker =>
  createWorker(() => new Worker(new URL('./text.worker.ts', import.meta.url), { type: 'module' }));

/** How long the figure continues after the fault. */
const aftermathMs = 5000;

/** The run at the selected spot. Only the worker that the atlas needs is ever started. */
export function createRun(atlas: Atlas, textWorker: TextWorker = createTextWorker()) {
  const lessonWorker = createRunWorker<'try'>();
  let shown = $state.raw<SelectedRun>();
  let failure = $state('');
  /** One run at a time. Of the spots selected meanwhile, only the last is run. */
  let isRunning = false;
  let next: Selection | undefined;

  async function runLesson({ sheet, spot }: Selection): Promise<SelectedRun> {
    const endMs = Math.max(atlas.axisMs, spot.beginsMs + spot.lastsMs + aftermathMs);
    const knobs = knobsAt(atlas, spot, sheet);
    const task = { kind: 'try' as const, endMs, answers: [], oneLess: {} };
    const job = { lesson: atlas.lesson, variant: sheet.id, knobs, decisions: [], task };
    const { figure, isHarmed } = await askOnce(lessonWorker, job);
    const href = exploreLink(atlas.lesson, sheet.id, endMs, { ...knobs, beat: atlas.beat });
    return { sheet, spot, figure, isHarmed, href };
  }

  async function runText({ sheet, spot }: Selection): Promise<SelectedRun> {
    const sides = { begins: atlas.begins, lasts: atlas.lasts };
    const reply = await askOnce(textWorker, { task: 'run', text: sheet.text!, sides, spot });
    const { ran } = reply as Extract<MapWorkerReply, { ran: unknown }>;
    return { sheet, spot, ...ran, href: `./write.html${textFragment(ran.text)}` };
  }

  async function run(selection: Selection): Promise<void> {
    [isRunning, next] = [true, undefined];
    try {
      shown = await (selection.sheet.text === undefined ? runLesson(selection) : runText(selection));
      failure = '';
    } catch (error) {
      [shown, failure] = [undefined, failureMessage(error)];
    }
    isRunning = false;
    if (next) void run(next);
  }

  return {
    /** Stays complete while the next run is being simulated. */
    get shown() {
      return shown;
    },
    get failure() {
      return failure;
    },
    show(sheet: RemedyMap, { beginsMs, lastsMs }: MapPoint): void {
      next = { sheet, spot: { beginsMs, lastsMs } };
      if (!isRunning) void run(next);
    },
  };
}
