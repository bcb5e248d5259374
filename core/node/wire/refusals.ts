/** Tells `zootrope/playwright` of the errors that mean a test was set up wrongly, since those must not satisfy `test.fail`. */
import { channel } from 'node:diagnostics_channel';

/** A named channel also reaches a second copy of this module, such as one that Playwright has compiled to CommonJS. */
export const refusals = channel('zootrope:refusal');

/** Runs `action`, and publishes its error before rejecting with it. */
export async function withRefusals<Result>(action: () => Promise<Result>): Promise<Result> {
  try {
    return await action();
  } catch (error) {
    refusals.publish(error);
    throw error;
  }
}
