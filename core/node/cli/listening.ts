import { controlPort, type Controlled, type ControlPort } from '../serve/trial/control-port.ts';
import { PortError } from '../wire/port-error.ts';
import { UsageError } from '../../text/usage-error.ts';

const reasons: Record<string, string> = {
  EADDRINUSE: 'is taken',
  EACCES: 'needs a permission that you lack',
  EADDRNOTAVAIL: 'is not an address of this machine',
};

/**
 * @param option the flag that chooses another port.
 * @param host only if `--host` can choose another.
 */
export async function listening<T>(option: string, listen: () => Promise<T>, host?: string): Promise<T> {
  try {
    return await listen();
  } catch (error) {
    if (!(error instanceof PortError)) throw error;
    const why = reasons[error.code] ?? `cannot be listened on (${error.code})`;
    const others = host === undefined ? 'chooses another' : 'and --host ADDRESS choose others';
    throw new UsageError(`port ${error.port} of ${host ?? '127.0.0.1'} ${why}; --${option} N ${others}`);
  }
}

/** @param stop is called if the port can't be opened. @returns undefined without `--control`. */
export async function openControlPort(
  port: number | undefined,
  controlled: Controlled,
  stop: () => Promise<void>,
  host?: string,
): Promise<ControlPort | undefined> {
  if (port === undefined) return undefined;
  try {
    return await listening('control', () => controlPort(port, controlled, host));
  } catch (error) {
    await stop();
    throw error;
  }
}
