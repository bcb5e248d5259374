import { describeRuns } from '../fixtures/describe-runs.ts';
import { everyVariant } from '../fixtures/small-runs.ts';

describeRuns(everyVariant.filter(([, lesson, variant]) => variant !== lesson.variants[0]));
