import { deflateRawSync } from 'node:zlib';

/** A run's data shrinks to about a quarter in the package, and downloads in about as many bytes as gzipped JSON. */
export const deflateJson = (data: unknown): string => deflateRawSync(JSON.stringify(data)).toString('base64');

/** @returns the code of a module that holds `data` compressed, and exports it under `name`. */
export function dataModule(data: unknown, name = 'default'): string {
  return `import { inflate } from '/inflate.ts';
const data = JSON.parse(inflate('${deflateJson(data)}'));
export { data as ${name} };`;
}
