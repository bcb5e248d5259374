import { lastGoodAnswer } from './app.js';
import { callService } from './by-rate.js';

export function callOrUseCache() {
  return callService().catch(lastGoodAnswer);
}
