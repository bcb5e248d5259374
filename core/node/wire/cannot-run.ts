import { UsageError } from '../../text/usage-error.ts';

const reasons: Record<string, string> = {
  ENOENT: 'there is no such program',
  EACCES: 'it is not executable, or you may not run it',
  E2BIG: 'its arguments are too long',
};

/** Explains the error of a program that could not be started. */
export function cannotRun(file: string, error: unknown): UsageError {
  const { code = '', message } = error as NodeJS.ErrnoException;
  return new UsageError(`cannot run "${file}": ${reasons[code] ?? message}`);
}
