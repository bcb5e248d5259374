/** Says where a user's module threw while it was imported, and what to do about it. */
import { existsSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { fileURLToPath } from 'node:url';

interface Frame {
  file: string;
  line: number;
}

const browserGlobal =
  /\b(?:window|document|navigator|location|history|self|(?:local|session)Storage|indexedDB|matchMedia|customElements|HTML\w*Element)\b/;
const bundlerFeature = /\bimport\.meta\.(?:env|glob|hot)\b/;
const separate = 'put the machine in a module of its own';

/** @returns what to add to the error's message; nothing if its stack names no file. */
export function placeAndAdvice(error: Error): string {
  const frames = framesOf(error);
  const frame = frames.find(({ file }) => !/[\\/]node_modules[\\/]/.test(file));
  const shown = frame ?? (error instanceof ReferenceError ? frames[0] : undefined);
  if (!shown) return '';
  const path = relative('', shown.file);
  const advice = adviceFor(error, shown);
  return `, at ${path.startsWith('..') ? shown.file : path}:${shown.line}${advice ? `. ${advice}` : ''}`;
}

/** Innermost first, without Node's own frames and those that only await the import. */
function framesOf({ stack = '' }: Error): Frame[] {
  return [...stack.matchAll(/^ +at (?!async )(?:[^/\\\n]*? \()?(.+):(\d+):\d+\)?$/gm)].flatMap(
    ([, path = '', line]) => {
      const file = path.startsWith('file:') ? fileURLToPath(path) : path;
      return existsSync(file) ? { file, line: Number(line) } : [];
    },
  );
}

function adviceFor(error: Error, { file, line }: Frame): string | undefined {
  const defer = `use it only inside a function, such as an action or "context: () => …", or ${separate}`;
  const lacks = (name: string): string => `The module runs in Node, which has no ${name}; ${defer}`;
  const [, undeclared] = /^(\S+) is not defined$/.exec(error.message) ?? [];
  if (undeclared !== undefined)
    return browserGlobal.test(undeclared) ? lacks(undeclared) : `If a browser or bundler defines it, ${defer}`;
  if (!(error instanceof TypeError)) return undefined;
  const source = readFileSync(file, 'utf8');
  const code = source.split('\n')[line - 1] ?? '';
  const [name] = bundlerFeature.exec(code) ?? browserGlobal.exec(code) ?? [];
  if (name !== undefined) return lacks(name);
  // It may have been stored in a variable on another line.
  const [elsewhere] = bundlerFeature.exec(source) ?? [];
  return elsewhere && `If that value comes from ${elsewhere}, which Node lacks, ${defer}`;
}
