import { describeStage } from '../../../core/frame/stage/describe.ts';
import { pacingOf } from '../../../core/frame/stage/pacing.ts';
import { pictureOf } from '../../../core/frame/stage/picture.ts';
import { planStage } from '../../../core/frame/stage/plan.ts';
import { momentOf } from '../../../core/frame/stage/playback.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';
import { storyStage } from '../../../lessons/kit/stage.ts';
import type { StagedBeat, Story } from '../../../lessons/kit/story/story.ts';
import { isTouched, shownTries } from '../../../lessons/kit/source/finished/pick.ts';
import { takeWords } from '../../../lessons/kit/source/finished/take.ts';
import { type Markup, markup, responsiveSvg } from '../../html.ts';
import { shapesSvg } from '../shapes-svg.ts';
import { simulatorFor } from '../runs.ts';

/** @returns figures by beat number: the healthy system, the failure, its cause and the fix. */
export function storyStills(lesson: Lesson, { beats }: Story): Map<string, Markup> {
  const played = beats.filter((beat) => 'script' in beat).filter(({ kind }) => kind !== 'your-turn');
  const [healthy, failure, cause] = played.filter(({ kind }) => kind !== 'remedies');
  const fix = played.findLast(({ kind }) => kind === 'remedies') ?? played.at(-1);
  const stills = new Map<string, Markup>();
  const drawn = new Set<string>();
  for (const beat of new Set([healthy, failure, cause, fix])) {
    if (!beat) continue;
    const { drawing, caption } = beatStill(lesson, beat);
    // A beat that replays the failure may end on the same picture.
    if (!drawn.has(drawing.html)) stills.set(beat.id, markup`<figure>${drawing}${caption}</figure>`);
    drawn.add(drawing.html);
  }
  return stills;
}

export const liveLink = ({ id }: Lesson, beat: string): Markup =>
  markup`<a class="muted no-print" href="./${id}.html#${beat}">Play this part</a>`;

/** Draws a beat's stage at its last stop. The opener's is drawn at its first, while the system is still at work. */
function beatStill(lesson: Lesson, { script, show, open, id }: StagedBeat): { drawing: Markup; caption: Markup } {
  const simulate = simulatorFor(lesson);
  const pick = isTouched(script.shown) ? script.shown : (shownTries(script).flat().at(-1) ?? {});
  const { variant, knobs, decisions, stops, until } = takeWords(lesson, script, pick, simulate);
  const stage = storyStage(lesson, simulate(variant, knobs, decisions), { speed: script.speed });
  const pacing = pacingOf(stage, script.speed);
  const stop = id === '0' ? 0 : stops.length - 1;
  const position = pacing.positionAt(pacing.screenMsAt(stops[stop] ?? until));
  const code = show === 'code' || show === 'chart';
  const plans = {
    wide: planStage(stage, { width: 720, height: code ? 470 : 330 }, { code }),
    small: planStage(stage, { width: 328, height: code ? 430 : 330 }, { code }),
  };
  const description = describeStage(stage, momentOf(stage, position).now).join(' ');
  const drawings = responsiveSvg(plans, description, (plan) =>
    shapesSvg(pictureOf(stage, plan, position, open).shapes),
  );
  const caption = markup`<figcaption class="muted">
    ${script.options.length > 1 && `${script.options.find((option) => option.id === pick.option)?.label ?? 'No fix'}. `}
    ${stops.length > 1 && `At step ${stop + 1}. `}${liveLink(lesson, id)}
  </figcaption>`;
  return { drawing: markup`${drawings}`, caption };
}
