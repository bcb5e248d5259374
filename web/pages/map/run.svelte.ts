import type { Figure } from '../../../core/frame/figure/figure.ts';
import type { Atlas, RemedyMap } from '../../../lessons/kit/map/atlas.ts';
import { knobsAt, type MapPoint } from '../../../lessons/kit/map/danger-map.ts';
import { textFragment } from '../../address/written.ts';
import type { RunJob } from '../../run/job.ts';
import { createStandingWorker } from '../../run/standing-worker.ts';
import { exploreLink } from '../course/course.ts';
import type { TextWorker } from './text-workers.ts';

interface Asked {
  sheet: RemedyMap;
  spot: MapPoint;
}

interface Ran {
  figure: Figure;
  isHarmed: boolean;
  /** Opens this run, to be looked at closely or changed. */
  href: string;
}

export type SelectedRun = Asked & Ran;

/** The run at the chosen spot. @param worker runs a reader's text. */
export function createRun(atlas: Atlas, worker?: TextWorker) {
  let shown = $state.raw<SelectedRun>();
  /** One run at a time; of those wanted meanwhile only the last is made. */
  let running: Asked | undefined;
  let next: Asked | undefined;
  const ask = worker ? inText(atlas, worker, hear) : inLesson(atlas, hear);

  function hear(ran?: Ran): void {
    if (ran) shown = { ...running!, ...ran };
    running = undefined;
    if (next) run(next);
  }

  function run(asked: Asked): void {
    [running, next] = [asked, undefined];
    ask(asked);
  }

  return {
    /** What is shown is of one run, also while the next is made. */
    get shown() {
      return shown;
    },
    show(sheet: RemedyMap, { beginsMs, lastsMs }: MapPoint): void {
      const asked = { sheet, spot: { beginsMs, lastsMs } };
      if (running) next = asked;
      else run(asked);
    },
  };
}

type Ask = (asked: Asked) => void;

/** After the fault, time to see what comes of it. */
const aftermathMs = 5000;

function inLesson(atlas: Atlas, hear: (ran?: Ran) => void): Ask {
  let href = '';
  const ask = createStandingWorker((answer) => {
    hear(answer.kind === 'tried' ? { figure: answer.figure, isHarmed: answer.isHarmed, href } : undefined);
  });
  return ({ sheet, spot }) => {
    const endMs = Math.max(atlas.axisMs, spot.beginsMs + spot.lastsMs + aftermathMs);
    const knobs = knobsAt(atlas, spot, sheet);
    href = exploreLink(atlas.lesson, sheet.id, endMs, { ...knobs, beat: atlas.beat });
    const task: RunJob['task'] = { kind: 'try', endMs, answers: [], oneLess: {} };
    ask({ lesson: atlas.lesson, variant: sheet.id, knobs, decisions: [], task });
  };
}

function inText({ begins, lasts }: Atlas, worker: TextWorker, hear: (ran: Ran) => void): Ask {
  worker.hear((answer) => {
    if ('ran' in answer) hear({ ...answer.ran, href: `./write.html${textFragment(answer.ran.text)}` });
  });
  return ({ sheet, spot }) => worker.ask({ task: 'run', text: sheet.text!, sides: { begins, lasts }, spot });
}
