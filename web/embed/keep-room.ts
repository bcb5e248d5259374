/** Heights in pixels, for a picture of some width. */
export interface PictureNeeds {
  /** The element grows to give the picture this much, however long the words are and whatever height the page has set. */
  leastPx: number;
  /** Added to the element's default height. */
  extraPx: number;
}

/**
 * Keeps the element high enough for a picture that takes whatever height its siblings leave. figure.css reads the result.
 * @param picture a child of `.frame`, in the document. @returns a function that stops it.
 */
export function keepRoom(picture: HTMLElement, needsAt: (width: number) => PictureNeeds): () => void {
  const root = picture.getRootNode() as ShadowRoot;
  const parts = [...picture.parentElement!.children] as HTMLElement[];
  const sheet = new CSSStyleSheet();
  let frame = 0;

  function update(): void {
    if (picture.clientWidth === 0) return;
    const { leastPx, extraPx } = needsAt(picture.clientWidth);
    // Skips hidden parts and popovers.
    const last = parts.findLast((part) => part.offsetParent === picture.offsetParent)!;
    const aroundPx = last.offsetTop + last.offsetHeight - picture.offsetHeight;
    const heights = `--extra:${extraPx}px;--least-picture:${leastPx}px;--around-picture:${aroundPx}px`;
    sheet.replaceSync(`:host{${heights};--picture-width:${picture.clientWidth}px}`);
  }

  // Resizing what is being observed would raise an error in the page, so it waits for the next frame.
  const sizes = new ResizeObserver(() => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(update);
  });
  for (const part of parts) sizes.observe(part);
  // The element resets its sheets for each figure.
  root.adoptedStyleSheets.push(sheet);
  update();
  return () => {
    sizes.disconnect();
    cancelAnimationFrame(frame);
  };
}
