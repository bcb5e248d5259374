/** Maps a run's time to time on screen. It runs at a constant speed, but slows down where messages need time to be seen. */
export interface ScreenClock {
  /** Seconds of the run for each second on screen. */
  speed: number;
  /** In order, without overlaps. Each stretch of the run lasts `extraMs` longer on screen, or shorter if that is negative. */
  stretches: { fromMs: number; toMs: number; extraMs: number }[];
}

export function screenMsOf({ speed, stretches }: ScreenClock, atMs: number): number {
  let screenMs = atMs / speed;
  for (const { fromMs, toMs, extraMs } of stretches)
    if (atMs > fromMs) screenMs += extraMs * Math.min(1, (atMs - fromMs) / (toMs - fromMs));
  return screenMs;
}

/** The inverse of `screenMsOf`. It is rounded to nanoseconds, so that a record's time survives the round trip. */
export function runMsOf({ speed, stretches }: ScreenClock, screenMs: number): number {
  let plainMs = screenMs;
  for (const { fromMs, toMs, extraMs } of stretches) {
    const share = (plainMs - fromMs / speed) / ((toMs - fromMs) / speed + extraMs);
    if (share > 0) plainMs -= extraMs * Math.min(1, share);
  }
  return Math.round(plainMs * speed * 1e6) / 1e6;
}
