import { styleRules } from '../figure/looks.ts';
import { stageRules } from '../stage/looks.ts';

/** The styles of every view but the timeline. */
export const rules = [...styleRules, ...stageRules];
