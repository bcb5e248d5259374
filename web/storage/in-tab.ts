/** What a page remembers for as long as its tab is open, so that a reader who follows a link and comes back finds it again. */

const prefix = 'zootrope:';

/** @param source what the value was computed from: after a new release of the site it may differ, and then nothing is found. */
export function keepInTab(key: string, source: unknown, value: unknown): void {
  try {
    sessionStorage.setItem(prefix + key, JSON.stringify({ source: JSON.stringify(source), value }));
  } catch {
    // Private windows may refuse: the page works without a memory.
  }
}

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller knows what it kept
export function keptInTab<T>(key: string, source: unknown): T | undefined {
  try {
    const found = JSON.parse(sessionStorage.getItem(prefix + key) ?? '{}') as { source?: string; value?: T };
    return found.source === JSON.stringify(source) ? found.value : undefined;
  } catch {
    return undefined;
  }
}
