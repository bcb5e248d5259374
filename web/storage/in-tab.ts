/**
 * Caches a value for as long as the tab is open, so that it survives following a link and coming back.
 * @param source what the value was computed from. A new release of the site may change it, which invalidates the value.
 */
export function keepInTab(key: string, source: unknown, value: unknown): void {
  try {
    sessionStorage.setItem(prefix + key, JSON.stringify({ source: JSON.stringify(source), value }));
  } catch {
    // Storage may be unavailable in a private window. The page works without it.
  }
}

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- the caller knows what it stored
export function keptInTab<T>(key: string, source: unknown): T | undefined {
  try {
    const found = JSON.parse(sessionStorage.getItem(prefix + key) ?? '{}') as { source?: string; value?: T };
    return found.source === JSON.stringify(source) ? found.value : undefined;
  } catch {
    return undefined;
  }
}
