import { figureTargets } from './figures.ts';
import { glossaryTargets } from './glossary.ts';
import { lessonFileTargets } from './lesson-files.ts';
import { locksTargets } from './locks/locks-page.ts';
import { manualTargets } from './manual/manual-pages.ts';
import { mapTargets } from './maps.ts';
import { pageTargets } from './pages.ts';
import { previewTargets } from './previews/link-previews.ts';
import { posterTargets } from './runs.ts';
import { searchTargets } from './search-index.ts';
import { statechartTargets } from './statecharts.ts';
import { storyTargets } from './stories.ts';
import type { Targets } from './target.ts';
import { textTargets } from './text-files.ts';

/**
 * Everything that is generated for the site, in the order in which a build starts it: the longest step first, then what
 * the bundler waits for.
 *
 * @param root the repository.
 */
export function targetsOf(root: string): Targets {
  return {
    ...locksTargets(root),
    ...lessonFileTargets(root),
    ...statechartTargets(),
    ...posterTargets(),
    ...storyTargets(root),
    ...figureTargets(root),
    ...glossaryTargets(),
    ...searchTargets(root),
    ...mapTargets(root),
    ...pageTargets(root),
    ...manualTargets(root),
    ...textTargets(root),
    ...previewTargets(root),
  };
}
