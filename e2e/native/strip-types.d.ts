import type { SourceMapPayload } from 'node:module';

export function withoutTypes(file: string, sourcemap?: boolean): { code: string; map?: SourceMapPayload };
