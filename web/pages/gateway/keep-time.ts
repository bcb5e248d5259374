/** Calls `tick` on each frame with the elapsed time; a hidden tab gets no frames. @returns a function that stops it. */
export function keepTime(tick: (onScreenMs: number) => void): () => void {
  // A frame's timestamp can precede the call that requested it, so the first frame only starts the clock.
  let lastMs: number | null = null;
  let frame = requestAnimationFrame(function onFrame(nowMs) {
    if (lastMs !== null) tick(nowMs - lastMs);
    lastMs = nowMs;
    frame = requestAnimationFrame(onFrame);
  });
  return () => cancelAnimationFrame(frame);
}
