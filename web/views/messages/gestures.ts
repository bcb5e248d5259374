import { scaleLinear } from 'd3-scale';
import { select, type Selection } from 'd3-selection';
import { zoom, zoomTransform, type D3ZoomEvent } from 'd3-zoom';
import { windowUnder, transformTo, type PlotGeometry, type TimeWindow } from './geometry.ts';

type SvgSelection = Selection<SVGSVGElement, unknown, null, undefined>;

/** The shortest window that can be zoomed to. */
const shortestMs = 5;

interface GestureHandlers {
  /** Called with the new window at each step of a gesture. */
  onmove: (view: TimeWindow) => void;
  onrelease: () => void;
}

/**
 * Pans and zooms as maps do: Ctrl or ⌘ with the wheel zooms, as does a pinch; a drag or a horizontal wheel pans.
 * Vertical scrolling is left to the page.
 */
export function gesturesOn(svg: SVGSVGElement, { onmove, onrelease }: GestureHandlers) {
  let whole = scaleLinear();
  let [isHeld, isFollowing] = [false, false];

  function onZoom({ type, transform }: D3ZoomEvent<SVGSVGElement, unknown>): void {
    if (isFollowing) return;
    isHeld = type === 'zoom';
    if (isHeld) onmove(windowUnder(transform, whole));
    if (type === 'end') onrelease();
  }

  const gestures = zoom<SVGSVGElement, unknown>()
    .filter((event: MouseEvent) => (isWheel(event) ? zooms(event) : !event.ctrlKey && !event.button))
    .wheelDelta(doublings)
    // The pointer often moves a little during a click.
    .clickDistance(4)
    .on('start zoom end', onZoom);

  function onWheel(event: WheelEvent): void {
    const { k } = zoomTransform(svg);
    const across = sidewaysIn(event);
    // Also at the zoom limit, or the browser would zoom the whole page.
    if (zooms(event)) event.preventDefault();
    else if (across !== 0 && k > 1) {
      event.preventDefault();
      gestures.translateBy(selection, -across / k, 0);
    }
  }

  const selection: SvgSelection = select(svg);
  // Must come before d3, which blocks page scrolling for any touch that it sees.
  selection.call(withoutScrolling).on('wheel.sideways', onWheel, { passive: false }).call(gestures);
  // Clicks move the cursor, so a double click must not zoom.
  selection.on('dblclick.zoom', null);

  return {
    /** Syncs the gestures with the visible window, so that the next one starts from there. */
    follow({ left, right, height }: PlotGeometry, view: TimeWindow, endMs: number): void {
      if (isHeld) return;
      whole = scaleLinear([0, endMs], [left, right]);
      const plot: [[number, number], [number, number]] = [
        [left, 0],
        [right, height],
      ];
      gestures.extent(plot).translateExtent(plot);
      gestures.scaleExtent([1, Math.max(1, endMs / shortestMs)]);
      isFollowing = true;
      gestures.transform(selection, transformTo(view, whole));
      isFollowing = false;
    },
  };
}

/** Hides vertical one-finger moves from d3, so that the page scrolls. */
function withoutScrolling(selection: SvgSelection): void {
  let first: Touch | undefined;
  selection
    .on('touchstart.scroll', ({ touches }: TouchEvent) => {
      first = touches.length === 1 ? touches[0] : undefined;
    })
    .on('touchmove.scroll', (event: TouchEvent) => {
      const finger = event.touches[0];
      if (first && finger && !isAcross(finger.clientX - first.clientX, finger.clientY - first.clientY))
        event.stopImmediatePropagation();
      // From here on the finger is dragging.
      else first = undefined;
    });
}

function isWheel(event: MouseEvent): event is WheelEvent {
  return event.type === 'wheel';
}

function isAcross(x: number, y: number): boolean {
  return Math.abs(x) > Math.abs(y);
}

/** A trackpad pinch arrives as a wheel event with Ctrl. */
export function zooms({ ctrlKey, metaKey }: Pick<WheelEvent, 'ctrlKey' | 'metaKey'>): boolean {
  return ctrlKey || metaKey;
}

type WheelDelta = Pick<WheelEvent, 'deltaX' | 'deltaY' | 'deltaMode' | 'shiftKey'>;

/** @returns the horizontal scroll in pixels, or 0 if it is vertical. Not every browser swaps the axes for Shift. */
export function sidewaysIn({ deltaX, deltaY, deltaMode, shiftKey }: WheelDelta): number {
  const [x, y] = shiftKey && deltaX === 0 ? [deltaY, 0] : [deltaX, deltaY];
  return isAcross(x, y) ? x * (deltaMode === 1 ? 16 : 1) : 0;
}

/** @returns the zoom step as a power of two: small for a pinch, and at most a half for a notch of a mouse wheel. */
export function doublings({ deltaY, deltaMode }: Pick<WheelDelta, 'deltaY' | 'deltaMode'>): number {
  return Math.min(0.5, Math.max(-0.5, -deltaY * (deltaMode === 1 ? 0.5 : 0.02)));
}
