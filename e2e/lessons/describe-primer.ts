/** The test of one primer. “Show me” plays each beat once, for all checks. */
import { describe, test } from 'vitest';
import { storyBeats } from '../../core/node/views/package-data.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { expectTruePrimerCode } from './checks/listings.ts';
import { expectPinnedBeats, expectRunsInExplore } from './checks/primer-plays.ts';
import { heldUntilDone } from './held-until-done.ts';
import { shownBeat } from './shown-beat.ts';

export function describePrimer(primer: Primer): void {
  describe(primer.id, () => {
    const beats = heldUntilDone(() => storyBeats(primer).map((beat) => shownBeat(primer, beat)));
    test('looks as pinned', () => expectPinnedBeats(primer, beats()));
    test('has plays that Explore can step through', () => expectRunsInExplore(primer, beats()));
    test('has code that does what its machines do', { tags: 'nightly' }, () => expectTruePrimerCode(primer));
  });
}
