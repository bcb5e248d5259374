import { withVisibleControls } from '../wire/terminal.ts';

export interface Progress {
  /** Cheap enough to call in a loop. @param part from 0 to 1, where it's known. */
  update: (label: string, part?: number) => void;
  /** Call it before printing anything else. */
  clear: () => void;
}

export interface Terminal {
  isTTY?: boolean;
  columns?: number;
  write(text: string): unknown;
}

/** A command that ends sooner shows nothing. */
const quietMs = 1000;
const redrawMs = 100;
const barWidth = 30;
const erase = '\r\x1b[K';

/**
 * Shows progress on standard error, where that is a terminal; elsewhere nothing at all.
 *
 * @param nowMs the time since the command started.
 */
export function progress(out: Terminal = process.stderr, nowMs: () => number = () => performance.now()): Progress {
  let dueMs = quietMs;
  let isShown = false;
  return {
    update(label, part) {
      if (!out.isTTY || nowMs() < dueMs) return;
      dueMs = nowMs() + redrawMs;
      isShown = true;
      out.write(erase + lineOf(withVisibleControls(label).replace(/\s/g, ' '), part, out.columns || 80));
    },
    clear() {
      if (!isShown) return;
      out.write(erase);
      isShown = false;
      dueMs = quietMs;
    },
  };
}

/** Stays short of the terminal's edge: a line that wraps can't be erased. */
function lineOf(label: string, part: number | undefined, columns: number): string {
  if (part === undefined) return label.slice(0, columns - 1);
  const width = Math.max(10, Math.min(barWidth, columns - label.length - 2));
  const filled = Math.round(width * Math.min(1, Math.max(0, part)));
  return `${'█'.repeat(filled)}${'░'.repeat(width - filled)} ${label}`.slice(0, columns - 1);
}

/** Runs work that prints nothing, and clears the progress line however it ends. */
export function withProgress<T>(work: (bar: Progress) => T): T {
  const bar = progress();
  try {
    return work(bar);
  } finally {
    bar.clear();
  }
}

/** Counts the seconds of a wait of unknown length. @param part the share of the command that is already done. */
export async function waitingFor<T>(label: string, result: Promise<T>, part?: number): Promise<T> {
  const bar = progress();
  const sinceMs = performance.now();
  const show = () => bar.update(`${label} · ${Math.floor((performance.now() - sinceMs) / 1000)} s`, part);
  const timer = setInterval(show, 2 * redrawMs);
  try {
    return await result;
  } finally {
    clearInterval(timer);
    bar.clear();
  }
}
