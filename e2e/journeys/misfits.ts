/**
 * Measures the embeds of a page, each in a `<section>` with a title. It runs in the browser, so it uses nothing outside itself.
 * @returns a line for each way in which an embed doesn't fit.
 */
export async function misfits(): Promise<string[]> {
  // A figure is redrawn in the frame after its size changes, and may then change its height.
  for (let frame = 0; frame < 4; frame++) await new Promise(requestAnimationFrame);

  const tolerancePx = 2;
  const boxOf = (part: Element): DOMRect => part.getBoundingClientRect();
  const nameOf = (part: Element): string => `${part.localName} “${part.textContent.trim().slice(0, 24)}”`;
  const isShown = (part: Element): boolean =>
    boxOf(part).width > 1 && part.checkVisibility({ visibilityProperty: true, opacityProperty: true });

  function partsOf(parent: Element): Element[] {
    const children = [...parent.children, ...(parent.shadowRoot?.children ?? [])];
    return children.flatMap((child) =>
      child.matches('svg, p, button, a, label, figcaption') ? child : partsOf(child),
    );
  }

  function sticksOut(inner: DOMRect, outer: DOMRect): boolean {
    const sideways = Math.max(outer.left - inner.left, inner.right - outer.right);
    return Math.max(sideways, outer.top - inner.top, inner.bottom - outer.bottom) > tolerancePx;
  }

  function overlap(a: DOMRect, b: DOMRect): boolean {
    const width = Math.min(a.right, b.right) - Math.max(a.left, b.left);
    return Math.min(width, Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)) > tolerancePx;
  }

  /** A line's box has room above and below its letters. */
  function lettersOf(label: Element): DOMRect {
    const { x, y, width, height } = boxOf(label);
    return new DOMRect(x, y + height / 5, width, height * 0.6);
  }

  function* drawingDefects(drawing: SVGSVGElement): Generator<string> {
    const scale = drawing.getScreenCTM()!.a;
    if (scale < 0.6 || scale > 1.3) yield `a drawing is scaled by ${scale.toFixed(2)}`;
    const labels = [...drawing.querySelectorAll('text')].filter(isShown);
    const boxes = labels.map(lettersOf);
    for (const [at, box] of boxes.entries()) {
      if (sticksOut(box, boxOf(drawing))) yield `${nameOf(labels[at]!)} is clipped`;
      if (boxes.slice(0, at).some((other) => overlap(box, other))) yield `${nameOf(labels[at]!)} is on another label`;
    }
  }

  function* defectsOf(section: HTMLElement): Generator<string> {
    const embed = section.querySelector('zootrope-figure, figure')!;
    const parts = partsOf(embed).filter(isShown);
    const drawings = parts.filter((part) => part instanceof SVGSVGElement);
    if (sticksOut(boxOf(embed), boxOf(section))) yield 'it is larger than its column';
    if (!drawings.some((drawing) => boxOf(drawing).height > 80)) yield 'it shows no drawing';
    for (const part of parts) {
      const spills = part.matches('p, label, figcaption') && part.scrollWidth > part.clientWidth + tolerancePx;
      if (spills || sticksOut(boxOf(part), boxOf(embed))) yield `${nameOf(part)} hangs out`;
    }
    for (const drawing of drawings) yield* drawingDefects(drawing);
    // The controls of a tall figure stick to the window, and a stage has buttons on it.
    const stacked = parts.filter((part) => !part.closest('.tall') && !part.matches('.stage :not(svg)'));
    for (const [at, part] of stacked.entries())
      for (const other of stacked.slice(0, at))
        if (overlap(boxOf(part), boxOf(other))) yield `${nameOf(part)} is on ${nameOf(other)}`;
  }

  return [...document.querySelectorAll('section')].flatMap((section) =>
    [...defectsOf(section)].map((defect) => `${section.title}: ${defect}`),
  );
}
