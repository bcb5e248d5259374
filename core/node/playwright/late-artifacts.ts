/**
 * Playwright decides whether to keep a video or a trace when the browser's context closes. A verdict comes later, since it
 * must also see what the app does while the page closes and the fixtures end.
 */
import type { BrowserContext, Page, PlaywrightWorkerOptions, TestInfo } from 'playwright/test';

export interface LateArtifacts {
  /** Call it when the test's context has opened. */
  watch(context: BrowserContext, video: PlaywrightWorkerOptions['video'] | undefined): void;
  /** Call it just before that context closes, if a verdict is still to come. */
  holdTrace(): void;
  /** Call it after the last verdict. If the test has failed, it attaches the videos that Playwright has passed over. */
  attachVideos(): Promise<void>;
}

export function lateArtifacts(testInfo: TestInfo): LateArtifacts {
  const pages: Page[] = [];
  return {
    watch(context, video) {
      const mode = typeof video === 'string' ? video : video?.mode;
      if (!mode?.startsWith('retain-')) return;
      pages.push(...context.pages());
      context.on('page', (page) => pages.push(page));
    },
    holdTrace() {
      // Limitation: this flag is private. While it is set, Playwright drops the browser's part of a passing test's trace at
      // once. Without it, Playwright waits for the test's result, as the versions that lack the flag always do.
      const { _tracing } = testInfo as { _tracing?: { _didFinishTestFunctionAndAfterEachHooks?: boolean } };
      if (_tracing) _tracing._didFinishTestFunctionAndAfterEachHooks = false;
    },
    async attachVideos() {
      if (pages.length === 0 || testInfo.status === testInfo.expectedStatus) return;
      const pathOf = (index: number): string => testInfo.outputPath(`video${index === 0 ? '' : `-${index}`}.webm`);
      if (testInfo.attachments.some(({ path }) => path === pathOf(0))) return;
      for (const [index, video] of pages.flatMap((page) => page.video() ?? []).entries()) {
        try {
          await video.saveAs(pathOf(index));
          testInfo.attachments.push({ name: 'video', path: pathOf(index), contentType: 'video/webm' });
        } catch {
          // A page that closed before its first frame has no video.
        }
      }
    },
  };
}
