import { styleRules } from '../../shapes/looks.ts';
import { stageRules } from './looks.ts';

/** The styles of every view but the timeline. */
export const rules = [...styleRules, ...stageRules];
