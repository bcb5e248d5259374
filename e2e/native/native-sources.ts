import { SourceMap } from 'node:module';
import { resolve } from 'node:path';
import type { ParsedStack } from 'vitest';
import { withoutTypes } from './strip-types.js';

const root = resolve(import.meta.dirname, '../..').replaceAll('\\', '/');
const rootPattern = root.replace(/[$()*+.?[\]^{|}]/g, '\\$&');

/** Tests and fixtures stay with Vitest: they may use what only Vite has, such as `import.meta.glob`. */
const sources = new RegExp(`^${rootPattern}/(core|lessons)/(?!(.*/)?fixtures/|.*\\.test\\.ts$).*\\.ts(\\?.*)?$`);

/** Vitest has source maps only for what it imports itself. */
function pointAtSource(_error: unknown, frame: ParsedStack): void {
  if (!sources.test(frame.file)) return;
  const file = frame.file.replace(/\?.*/, '');
  const map = new SourceMap(withoutTypes(file, true).map!);
  const origin = map.findOrigin(frame.line, frame.column);
  if ('lineNumber' in origin) Object.assign(frame, { file, line: origin.lineNumber, column: origin.columnNumber });
}

/**
 * A project's settings with which Node imports core and the lessons itself. Vitest's module runner turns every imported
 * name into a getter, which makes simulations about 1.4 times as slow.
 *
 * Only for `vitest run`: in watch mode, Vitest has to know the imports to rerun the right tests.
 * The project's `globalSetup` must not import these sources, as it runs without the hook.
 */
export const nativeSources = process.argv.includes('run')
  ? {
      execArgv: ['--import', new URL('register.js', import.meta.url).href],
      server: { deps: { external: [sources] } },
      onStackTrace: pointAtSource,
    }
  : {};
