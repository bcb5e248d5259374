/** Features of the operating system that some tests use, and that macOS or a small container may lack. */
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { withAdvice, type Finding } from './finding.ts';

/** A file that the kernel provides, such as /dev/full. */
export function findSystemFile(path: string): Finding<string> {
  if (existsSync(path)) return { found: path };
  return withAdvice({ missing: `there is no ${path}` }, 'run the tests on a Linux system that has it');
}

/** For a test that uses `sh`, a tool such as `mkfifo`, POSIX signals, or symbolic links, which Windows reserves for administrators. */
export function findPosix(platform: string = process.platform): Finding<string> {
  if (platform !== 'win32') return { found: platform };
  return withAdvice({ missing: 'Windows has no POSIX shell, signals or symbolic links' }, 'run the tests in WSL');
}

/** Linux answers on all of 127.0.0.0/8, but macOS only on 127.0.0.1. */
export async function findLoopbackAddress(address: string): Promise<Finding<string>> {
  const server = createServer();
  try {
    await once(server.listen(0, address), 'listening');
    return { found: address };
  } catch (error) {
    const command = process.platform === 'linux' ? `ip address add ${address} dev lo` : `ifconfig lo0 alias ${address}`;
    return withAdvice({ missing: (error as Error).message }, `sudo ${command}`);
  } finally {
    server.close();
  }
}

/** The snippets name the versions of Debian 12's packages. */
export function findDebian12(): Finding<string> {
  const file = '/etc/debian_version';
  const version = existsSync(file) ? readFileSync(file, 'utf8').trim() : '';
  if (version.startsWith('12.')) return { found: version };
  return withAdvice({ missing: 'this is not Debian 12' }, 'run the tests in the container image node:20-bookworm');
}
