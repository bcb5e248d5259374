/**
 * Calls `tick` on every frame with the whole milliseconds since the last one. It sleeps while the tab is hidden or the element is
 * off screen, and that time doesn't count.
 *
 * @param longestFrameMs after a slower frame, the run is late rather than jumping ahead.
 * @returns a function that stops it.
 */
export function frameClock(element: Element, tick: (elapsedMs: number) => void, longestFrameMs = 100): () => void {
  let request = 0;
  let lastMs: number | undefined;
  let isOnScreen = true;

  function frame(wallMs: number): void {
    request = requestAnimationFrame(frame);
    const nowMs = Math.round(wallMs);
    const elapsedMs = Math.min(longestFrameMs, nowMs - (lastMs ?? nowMs));
    lastMs = nowMs;
    if (elapsedMs > 0) tick(elapsedMs);
  }

  function restart(): void {
    cancelAnimationFrame(request);
    lastMs = undefined;
    if (isOnScreen && !document.hidden) request = requestAnimationFrame(frame);
  }

  const observer = new IntersectionObserver((entries) => {
    if (isOnScreen === entries.at(-1)!.isIntersecting) return;
    isOnScreen = !isOnScreen;
    restart();
  });
  observer.observe(element);
  document.addEventListener('visibilitychange', restart);
  restart();
  return () => {
    cancelAnimationFrame(request);
    observer.disconnect();
    document.removeEventListener('visibilitychange', restart);
  };
}
