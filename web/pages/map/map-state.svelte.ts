/**
 * The state of the page of danger maps. A map shows which faults do harm, by when a fault begins and how long it lasts, and a `spot`
 * is one such pair of times. An `Atlas` has all the maps of a lesson or a scenario: its `sheets` are one map for each remedy.
 */
import type { Timeline } from '../../../core/pictures/timeline/timeline.ts';
import type { Atlas, RemedyMap } from '../../../lessons/kit/map/atlas.ts';
import { knobsAt, type MapPoint, onMap } from '../../../lessons/kit/map/danger-map.ts';
import { textFragment } from '../../address/text-link.ts';
import { createRunWorker } from '../../run/job.ts';
import { askOnce, createWorker, failureMessage, type LazyWorker, ask } from '../../worker.ts';
import { exploreLink } from '../course/course.ts';
import type { MapWorkerReply, TextJob } from './text.worker.ts';
import type { Survey } from '../../../lessons/kit/map/survey.ts';

interface Selection {
  sheet: RemedyMap;
  spot: MapPoint;
}

export interface SelectedRun extends Selection {
  figure: Timeline;
  isHarmed: boolean;
  /** Opens this run in Explore or as text. */
  href: string;
}

export type TextWorker = LazyWorker<TextJob, MapWorkerReply>;

const createTextWorker = (): TextWorker =>
  createWorker(() => new Worker(new URL('./text.worker.ts', import.meta.url), { type: 'module' }));

/** How long the figure continues after the fault. */
const aftermathMs = 5000;

/** Simulates the run at the selected point of a map. Lessons and scenarios have different workers, and only the one in use is started. */
export function createRun(atlas: Atlas, textWorker: TextWorker = createTextWorker()) {
  const lessonWorker = createRunWorker<'spot'>();
  let shown = $state.raw<SelectedRun>();
  let failure = $state('');
  /** Only one run is simulated at a time. If the reader selects several points meanwhile, only the last is simulated next. */
  let isRunning = false;
  let next: Selection | undefined;

  async function runLesson({ sheet, spot }: Selection): Promise<SelectedRun> {
    const endMs = Math.max(atlas.axisMs, spot.beginsMs + spot.lastsMs + aftermathMs);
    const knobs = knobsAt(atlas, spot, sheet);
    const task = { kind: 'spot' as const, endMs };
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
    runNext();
  }

  function runNext(): void {
    if (next && !isRunning) void run(next);
  }

  return {
    /** The last finished run, which stays on the page while the next one is being simulated. */
    get shown() {
      return shown;
    },
    get failure() {
      return failure;
    },
    show(sheet: RemedyMap, { beginsMs, lastsMs }: MapPoint): void {
      next = { sheet, spot: { beginsMs, lastsMs } };
      runNext();
    },
  };
}

/** The maps of a reader's scenario, which get finer as the workers simulate more points. */
export interface TextSurveys {
  /** Resolves to undefined if the scenario has no map, or if a worker fails before the maps are known. */
  atlas: Promise<Atlas | undefined>;
  /** The finest results so far, by the id of each remedy's map. */
  surveys: Record<string, Survey>;
  failure: string;
  /** One of the workers, which has loaded the simulator already and so can answer quickly for a selected point. */
  worker: TextWorker;
}

/** Divides the maps among up to four workers. Each worker derives the list of maps by itself, so that none waits for another. */
export function surveyText(text: string): TextSurveys {
  const workers = Array.from({ length: Math.min(navigator.hardwareConcurrency || 1, 4) }, createTextWorker);
  const surveys = $state<TextSurveys['surveys']>({});
  let failure = $state('');
  const atlas = new Promise<Atlas | undefined>((resolve) => {
    async function survey(worker: TextWorker, index: number): Promise<void> {
      try {
        for await (const reply of ask(worker, { task: 'survey', text, index, workers: workers.length })) {
          if ('atlas' in reply) resolve(reply.atlas);
          else if ('survey' in reply) surveys[reply.sheet] = reply.survey;
        }
      } catch (error) {
        failure = failureMessage(error);
        resolve(undefined);
      }
    }
    for (const [index, worker] of workers.entries()) void survey(worker, index);
  });
  return {
    atlas,
    surveys,
    worker: workers[0]!,
    get failure() {
      return failure;
    },
  };
}

/** The selected point, and the id of the remedy on whose map it lies. */
export interface MapSelection extends MapPoint {
  sheet: string;
}

/** @param hash as `formatSelection` writes it. Missing or invalid parts default to the story's run. */
export function parseSelection(hash: string, atlas: Atlas): MapSelection {
  const [id = '', query = ''] = hash.replace(/^#?\/?/, '').split('?');
  const parameters = new URLSearchParams(query);
  const { told, sheets, begins, lasts } = atlas;
  const timeIn = (knob: string, usual: number) =>
    /^\d+$/.test(parameters.get(knob) ?? '') ? Number(parameters.get(knob)) : usual;
  const spot = { beginsMs: timeIn(begins[0], told.beginsMs), lastsMs: timeIn(lasts[0], told.lastsMs) };
  return { sheet: (sheets.find((sheet) => sheet.id === id) ?? sheets[0]!).id, ...onMap(atlas, spot) };
}

/**
 * @returns `#/long-session?silentFromMs=2000&silenceMs=20000`, with the same knob names as in other links. A reader's
 * text is appended, where `textIn` finds it.
 */
export function formatSelection({ sheet, beginsMs, lastsMs }: MapSelection, { begins, lasts, sheets }: Atlas): string {
  const { text } = sheets[0]!;
  const own = text === undefined ? '' : `&${new URLSearchParams({ text }).toString()}`;
  return `#/${sheet}?${begins[0]}=${beginsMs}&${lasts[0]}=${lastsMs}${own}`;
}
