import { onTestFinished, vi } from 'vitest';
import type { Stored } from './tab.ts';

/**
 * Until the test ends, gives the site's modules the globals of a page that has just loaded. Svelte's runes only pass their
 * values on, as they do on a server.
 */
export function stubPage(stored: Stored = {}, link = ''): void {
  const same = (value: unknown): unknown => value;
  const globals = {
    localStorage: storageWith(stored),
    sessionStorage: storageWith({}),
    location: new URL(link, 'http://127.0.0.1/'),
    history: {
      state: null as unknown,
      pushState(state: unknown, _title: string, address: string) {
        this.state = state;
        globals.location.href = new URL(address, globals.location).href;
      },
      replaceState() {},
    },
    $state: Object.assign((value: unknown) => value, { raw: same }),
    $derived: Object.assign((value: unknown) => value, { by: (derive: () => unknown) => derive() }),
  };
  for (const [name, value] of Object.entries(globals)) vi.stubGlobal(name, value);
  onTestFinished(() => void vi.unstubAllGlobals());
}

/** As in a browser, its own keys are those of its items. */
function storageWith(stored: Stored): object {
  const items: Record<string, string> = { ...stored };
  return Object.setPrototypeOf(items, {
    getItem: (key: string) => items[key] ?? null,
    setItem: (key: string, value: string) => void (items[key] = value),
    removeItem: (key: string) => void Reflect.deleteProperty(items, key),
  }) as object;
}
