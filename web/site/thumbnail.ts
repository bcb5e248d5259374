import { SerialQueue } from '../player/serial-queue.ts';
import { thumbnailFile } from './thumbnail-file.ts';

/** The dev server runs a lesson to draw its thumbnail, and many such requests would take all of the browser's connections. */
const downloads = new SerialQueue();

/**
 * Fetches a thumbnail once its frame is nearly in view. It goes into the page, which needs `stageLooks`, because an `<img>`
 * would have neither the site's fonts nor the reader's theme. If it doesn't load, the frame stays empty.
 *
 * @returns a function that stops waiting.
 */
export function showThumbnail(frame: Element, name: string): () => void {
  const observer = new IntersectionObserver(
    (entries) => {
      if (!entries.some(({ isIntersecting }) => isIntersecting)) return;
      observer.disconnect();
      void fillThumbnail(frame, name);
    },
    { rootMargin: '300px' },
  );
  observer.observe(frame);
  return () => observer.disconnect();
}

/** Fetches a thumbnail wherever its frame is, unless the frame already has it. */
export function fillThumbnail(frame: Element, name: string): Promise<void> {
  return downloads.add(() => fill(frame, name)).catch(() => undefined);
}

async function fill(frame: Element, name: string): Promise<void> {
  if (frame.firstElementChild) return;
  const response = await fetch(`./${thumbnailFile(name)}`, { priority: 'low' });
  if (response.ok) frame.innerHTML = await response.text();
}
