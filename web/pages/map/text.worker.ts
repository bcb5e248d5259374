import type { Atlas, RemedyMap } from '../../../lessons/kit/map/atlas.ts';
import type { Sides, MapPoint } from '../../../lessons/kit/map/danger-map.ts';
import type { Survey } from '../../../lessons/kit/map/survey.ts';
import { surveyMap } from '../../../lessons/kit/map/survey-map.ts';
import { writtenAtlas } from '../../../lessons/kit/map/written-map.ts';
import { type WrittenRun, writtenRunAt, writtenRuns } from '../../../lessons/kit/map/written-run.ts';

/** What the page asks for: the maps of a reader's text, of which this worker surveys its share, or one run. */
export type TextJob =
  | { task: 'survey'; text: string; index: number; workers: number }
  | { task: 'run'; text: string; sides: Sides; spot: MapPoint };

/** The atlas comes first, without any run. Then there are several surveys of each sheet, each finer than the last. */
export type MapWorkerReply = { atlas: Atlas | undefined } | { sheet: string; survey: Survey } | { ran: WrittenRun };

addEventListener('message', ({ data }: MessageEvent<TextJob>) => {
  if (data.task === 'run') return tell({ ran: writtenRunAt(data.text, data.sides, data.spot) });
  const atlas = writtenAtlas(data.text);
  tell({ atlas });
  const own = atlas?.sheets.filter((_, at) => at % data.workers === data.index);
  if (own) void surveyAll(own, atlas!);
});

/** All as coarse as they begin, then all finer: so each is there to be compared. Between two surveys, others may ask for a run. */
async function surveyAll(sheets: readonly RemedyMap[], sides: Sides): Promise<void> {
  let surveys = sheets.map(({ id, text }) => ({
    id,
    going: surveyMap(sides, writtenRuns(text!, sides), seed),
  }));
  while (surveys.length > 0)
    for (const survey of surveys) {
      const { value, done } = survey.going.next();
      if (done) surveys = surveys.filter((other) => other !== survey);
      else tell({ sheet: survey.id, survey: value });
      await new Promise((resolve) => setTimeout(resolve));
    }
}

const seed = 7;
const tell = (answer: MapWorkerReply) => postMessage(answer);
