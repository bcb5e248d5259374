import { UsageError } from '../../wire/usage-error.ts';
import { readFault, type ServedFault } from './served-fault.ts';

/**
 * Reads one fault a line; a line that begins with `#` is a comment.
 *
 * @param name of the file, for errors.
 * @throws {UsageError} with file and line.
 */
export function readScript(text: string, name: string, servers: readonly string[]): ServedFault[] {
  return text.split('\n').flatMap((line, index) => {
    const fault = line.trim();
    if (fault === '' || fault.startsWith('#')) return [];
    try {
      return [readFault(fault, servers)];
    } catch (error) {
      if (error instanceof RangeError) throw new UsageError(`${name}:${index + 1}: ${error.message}`);
      throw error;
    }
  });
}
