import { fenceLines, unwrapCode } from '../../text/pasted-code.ts';
import { checkLength, parseProgram, syntaxError, tryParse } from './instrument.ts';
import { ProgramError } from './program-error.ts';
import { hasTypeArguments } from './type-arguments.ts';

/** Soft hyphens, zero-width spaces and word joiners, which come with code from web pages. They mean nothing in a string either. */
const strayCharacters = /[\u00AD\u200B\u2060]/g;

/**
 * Turns a design as it was saved or pasted into JavaScript with the same line numbers. Only the content decides whether it is
 * TypeScript, since a link or a trace has no file name. Valid JavaScript stays as it is.
 *
 * @throws {ProgramError} if it is too long, or doesn't parse.
 */
export async function designJavaScript(saved: string): Promise<string> {
  const source = saved.replace(/\r\n?/g, '\n');
  checkLength(source, 'code', 'design');
  try {
    return await withoutTypes(unwrapCode(source));
  } catch (error) {
    throw (error instanceof ProgramError && textAroundFence(source, error.line ?? 1)) || error;
  }
}

async function withoutTypes(source: string): Promise<string> {
  const parsed = tryParse(source, 'code');
  const isValid = 'body' in parsed;
  if (isValid && !hasTypeArguments(parsed, source)) return source;
  if (!isValid && source.search(strayCharacters) !== -1) return withoutTypes(source.replace(strayCharacters, ''));
  const stripped = (await import('./strip-types.ts')).stripTypes(source);
  if (typeof stripped === 'string') {
    parseProgram(stripped, 'code', 'design');
    return stripped;
  }
  if (isValid) return source;
  // The parser that got further knows the author's language.
  throw syntaxError(source, stripped.pos > parsed.pos ? stripped : parsed, 'code', 'design');
}

function textAroundFence(source: string, line: number): ProgramError | undefined {
  const [opening, closing] = fenceLines(source);
  if (opening === undefined || closing === undefined || (opening < line && line < closing)) return undefined;
  const message = `This is outside the Markdown fence. Keep only the code in it, lines ${opening + 1} to ${closing - 1}.`;
  return new ProgramError(message, 'code', line);
}
