/** A mistake in the command line or in a file that it names. The message is one line, and says what to do instead. */
export class UsageError extends Error {
  override name = 'UsageError';
}
