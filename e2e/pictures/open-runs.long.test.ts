import { expect, test } from 'vitest';
import { describeStage } from '../../core/pictures/frame/stage/describe.ts';
import { pictureOf } from '../../core/pictures/frame/stage/picture.ts';
import { planStage } from '../../core/pictures/frame/stage/plan.ts';
import { instantAt } from '../../core/pictures/frame/stage/track.ts';
import { storyBeats } from '../../core/node/views/package-data.ts';
import { fallacies } from '../../lessons/extras/fallacies.ts';
import { fallacyPicture } from '../../lessons/extras/fallacy-pictures.ts';
import { endMs, startMs } from '../../lessons/extras/fallacy-runs.ts';
import { openDay } from '../../lessons/extras/gateway/day.ts';
import { incidents, settingsAfter } from '../../lessons/extras/gateway/rules.ts';
import { planShop, shopStage } from '../../lessons/extras/gateway/shop-stage.ts';
import { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import { playGoals } from '../../lessons/kit/source/open/show-me.ts';
import { primers } from '../../lessons/primers.ts';
import { playFallacy } from '../../web/pages/fallacies/play-fallacy.ts';
import { expectPinnedHashes, type PictureSeries } from './pin.ts';
import { shapesPicture, sizes, spread, stagePicture } from './stage-pictures.ts';
import { stateNamesIn } from './state-names.ts';

test.each(primers.map((primer) => [primer.id, primer] as const))('primer %s looks as pinned', async (id, primer) => {
  const series = storyBeats(primer).map((beat): PictureSeries => {
    const play = new BeatPlay(primer, beat);
    playGoals(play);
    // A beat without goals ends at once.
    const pictures = spread(play.startMs, Math.max(play.nowMs, play.startMs + 8000)).flatMap((atMs) => {
      play.seek(atMs);
      return sizes.map((size) => stagePicture(play.stage, size, { atMs }));
    });
    expect.soft(stateNamesIn([pictures, play.strip.rows, play.progress])).toEqual([]);
    return [`beat ${beat.id}`, pictures];
  });
  await expectPinnedHashes(`primers/${id}`, series);
});

test('the fallacies look as pinned', async () => {
  const series = fallacies.map(({ id }): PictureSeries => {
    const source = playFallacy(id, true);
    const pictures = spread(startMs, endMs).flatMap((atMs) => {
      source.seek(atMs);
      const { stage, position } = source.frame(false);
      return sizes.map((size) => {
        const plan = planStage(stage, size, { code: false });
        return shapesPicture(fallacyPicture(id, { stage, plan, position, isFalse: true }), plan, id);
      });
    });
    return [id, pictures];
  });
  await expectPinnedHashes('fallacies', series);
});

test('the game looks as pinned', async () => {
  const day = openDay();
  const series = incidents.map(({ from, to }): PictureSeries => {
    const atMs = (1000 * (from + to)) / 2;
    day.advanceTo(atMs, []);
    const stage = shopStage(day.view, settingsAfter([]), atMs);
    const description = describeStage(stage, instantAt(atMs)).join(' ');
    const plans = sizes.map((size) => planShop(stage, size));
    const pictures = plans.map((plan) => shapesPicture(pictureOf(stage, plan, { atMs }).shapes, plan, description));
    return [`the incident at ${from} s`, pictures];
  });
  await expectPinnedHashes('game', series);
});
