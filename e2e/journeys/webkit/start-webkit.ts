import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { reservePort } from '../../servers/free-port.ts';
import { leash } from '../../servers/leash.ts';
import { openSession, type Session } from './webdriver.ts';

export interface WebKit extends Session {
  close: () => Promise<void>;
}

/** Nothing of the user's desktop is inherited or needed: no profile, proxy, message bus or GPU. */
function environmentIn(home: string): NodeJS.ProcessEnv {
  return {
    PATH: process.env['PATH'],
    LANG: 'C.UTF-8',
    HOME: home,
    TMPDIR: home,
    XDG_RUNTIME_DIR: home,
    DBUS_SESSION_BUS_ADDRESS: 'disabled:',
    DBUS_SYSTEM_BUS_ADDRESS: 'disabled:',
    GSETTINGS_BACKEND: 'memory',
    NO_AT_BRIDGE: '1',
    WEBKIT_DISABLE_COMPOSITING_MODE: '1',
    WEBKIT_DISABLE_DMABUF_RENDERER: '1',
  };
}

/**
 * Starts WebKitGTK on a virtual display, since it has no headless mode. Its processes end with ours, even if we are killed.
 * @throws with its log, if it doesn't start.
 */
export async function startWebKit(driver: string): Promise<WebKit> {
  const home = await mkdtemp(join(tmpdir(), 'zootrope-webkit-'));
  const { port, release } = await reservePort();
  const args = ['-a', '-s', '-screen 0 1400x1000x24', driver, '--host=127.0.0.1', `--port=${port}`];
  // One process group has the display, the driver and the browser.
  const child = spawn('xvfb-run', args, { env: environmentIn(home), detached: true });
  const closed = once(child, 'close');
  const unleash = leash('kill -s TERM -- "-$1"; sleep 1; rm -rf "$2"', String(child.pid), home);
  let log = '';
  for (const output of [child.stdout, child.stderr])
    output.on('data', (chunk) => (log = log.slice(-2000) + String(chunk)));

  async function close(): Promise<void> {
    if (child.exitCode === null) process.kill(-child.pid!);
    await closed;
    await rm(home, { recursive: true, force: true, maxRetries: 5 });
    unleash();
    release();
  }

  try {
    const origin = `http://127.0.0.1:${port}`;
    await vi.waitFor(() => fetch(`${origin}/status`), 60_000);
    return { ...(await openSession(origin)), close };
  } catch (cause) {
    await close();
    throw new Error(`WebKit did not start: ${log}`, { cause });
  }
}
