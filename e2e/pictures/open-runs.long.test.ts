import { test } from 'vitest';
import { describeStage } from '../../core/pictures/stage/paint/describe.ts';
import { pictureOf } from '../../core/pictures/stage/paint/picture.ts';
import { instantAt } from '../../core/pictures/stage/track.ts';
import { fallacies } from '../../lessons/extras/fallacies.ts';
import { fallacyClip } from '../../lessons/extras/fallacies/clip.ts';
import { figureSizes } from '../../lessons/extras/fallacies/sheet.ts';
import { openDay } from '../../lessons/extras/gateway/day.ts';
import { incidents, settingsAfter } from '../../lessons/extras/gateway/rules.ts';
import { planShop, shopStage } from '../../lessons/extras/gateway/shop-stage.ts';
import { expectPinnedHashes, type PictureSeries } from './pin.ts';
import { shapesPicture, sizes, spread } from './stage-pictures.ts';

test('the fallacies look as pinned', async () => {
  const series = fallacies.flatMap(({ id, levels, fixes }) =>
    [undefined, ...fixes].map((fix): PictureSeries => {
      const { draw, startMs, endMs } = fallacyClip(id, { level: levels.at(-1)!, fix: fix?.id });
      const pictures = spread(startMs, endMs).flatMap((atMs) =>
        Object.values(figureSizes).map((size) => shapesPicture(draw(atMs, size), size, id)),
      );
      return [`${id}, ${fix?.id ?? 'as written'}`, pictures];
    }),
  );
  await expectPinnedHashes('fallacies', series);
});

test('the game looks as pinned', { tags: 'nightly' }, async () => {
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
