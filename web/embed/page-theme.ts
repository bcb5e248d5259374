/**
 * Keeps `container` light or dark like the page around `host`. Many pages set no `color-scheme`, or one that their colours
 * don't follow, so the colour of their text decides. A scheme or a ground that was chosen for the figure comes first.
 * Limitation: a later change from `color-scheme: normal` to `light` alters no colour, so it applies only with the next change or resize.
 */
export function followPageTheme(host: HTMLElement, container: HTMLElement): void {
  const probe = Object.assign(document.createElement('div'), { className: 'probe' });
  const schemeOf = (element: Element): string => getComputedStyle(element).colorScheme;
  const update = (): void => {
    // On paper, figure.css decides.
    if (matchMedia('print').matches) return;
    const { color, backgroundColor: ground } = getComputedStyle(probe);
    const isChosen = schemeOf(host) === 'dark' || schemeOf(host) !== schemeOf(host.parentElement ?? host);
    const byPage = isChosen ? '' : isLight(color) ? 'dark' : 'light';
    const isOpaque = !ground.includes('/');
    container.style.colorScheme = isOpaque ? (isLight(ground) ? 'light' : 'dark') : byPage;
  };
  container.after(probe);
  // However a page switches its theme, the probe's colours change. A hidden figure catches up when it gets a size.
  probe.addEventListener('transitionend', update);
  new ResizeObserver(update).observe(probe);
}

/** @param color as `oklab(L a b)`, to which figure.css converts the probe's colours. */
function isLight(color: string): boolean {
  return parseFloat(color.slice('oklab('.length)) > 0.6;
}
