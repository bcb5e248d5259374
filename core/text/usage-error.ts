/** A mistake in the command line or in a file that it names. The message is one line, and says what to do instead. */
export class UsageError extends Error {
  override name = 'UsageError';
}

/** Runs `read`, and reports an error of the given kind as a UsageError. @param prefix says where the input came from. */
export function asUsage<T>(prefix: string, read: () => T, kind: new (...args: never[]) => Error = RangeError): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof kind ? new UsageError(prefix + error.message) : error;
  }
}
