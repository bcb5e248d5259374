import playwright, { type LaunchOptions } from 'playwright';
import { withAdvice, type Finding } from './finding.ts';

/** A browser can be installed and still not start, usually for lack of system libraries. @returns its version. */
export async function tryLaunch(
  name: 'chromium' | 'firefox' | 'webkit',
  options: LaunchOptions,
): Promise<Finding<string>> {
  try {
    const browser = await playwright[name].launch(options);
    await browser.close();
    return { found: browser.version() };
  } catch (error) {
    const { message } = error as Error;
    // Playwright quotes the browser's standard error after its own, generic first line.
    const why = /\[err\] (.+)/.exec(message)?.[1] ?? message.split('\n')[0];
    const libraries = process.platform === 'linux' ? `npx playwright install-deps ${name}, or ` : '';
    const advice = `${libraries}set ${name.toUpperCase()}_BIN to a browser that starts`;
    return withAdvice({ missing: `${options.executablePath} does not start: ${why}` }, advice);
  }
}
