import { chartTargets } from './charts/charts.ts';
import { designThumbnailTargets } from './design-thumbnail.ts';
import { designWordTargets } from './design-words.ts';
import { exerciseTargets } from './exercises.ts';
import { figureTargets } from './figures.ts';
import { glossaryTargets } from './glossary.ts';
import { lessonFileTargets } from './lesson-files.ts';
import { lockSteps } from './locks/locks-page.ts';
import { openingTakeTargets } from './opening-takes.ts';
import { pageTargets } from './pages.ts';
import { posterSteps } from './runs.ts';
import { searchTargets } from './search-index.ts';
import { storySteps } from './stories.ts';
import type { Targets } from './target.ts';
import { textTargets } from './text-files.ts';
import { thumbnailTargets } from './thumbnails.ts';
import { viewTargets } from './views.ts';

/**
 * Everything that is generated for the site, in the order in which a build starts it: the longest step first, then what
 * the bundler waits for.
 *
 * @param root the repository.
 */
export function siteTargets(root: string): Targets {
  return {
    ...lockSteps,
    ...lessonFileTargets(root),
    ...exerciseTargets(),
    ...posterSteps,
    ...storySteps(root),
    ...openingTakeTargets(root),
    ...thumbnailTargets(root),
    ...designThumbnailTargets,
    ...designWordTargets(root),
    ...figureTargets(root),
    ...viewTargets(root),
    ...chartTargets(root),
    ...glossaryTargets(),
    ...searchTargets(root),
    ...pageTargets(root),
    ...textTargets(root),
  };
}
