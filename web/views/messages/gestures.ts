import { scaleLinear } from 'd3-scale';
import { select, type Selection } from 'd3-selection';
import { zoom, zoomTransform, type D3ZoomEvent } from 'd3-zoom';
import { stretchUnder, transformTo, type Placing, type TimeWindow } from './placing.ts';

type Drawn = Selection<SVGSVGElement, unknown, null, undefined>;

/** As far as a view can be zoomed in. */
const shortestMs = 5;

interface Hand {
  /** This stretch is to be on view: with each step of a gesture. */
  onmove: (view: TimeWindow) => void;
  onrelease: () => void;
}

/**
 * Moves a view through a long run, as maps do it: the wheel zooms with Ctrl or ⌘, and so does a pinch; a drag or a sideways wheel
 * moves along the run. What scrolls the page is left to the page.
 */
export function gesturesOn(svg: SVGSVGElement, { onmove, onrelease }: Hand) {
  let whole = scaleLinear();
  let [isHeld, isFollowing] = [false, false];

  function hear({ type, transform }: D3ZoomEvent<SVGSVGElement, unknown>): void {
    if (isFollowing) return;
    isHeld = type === 'zoom';
    if (isHeld) onmove(stretchUnder(transform, whole));
    if (type === 'end') onrelease();
  }

  const gestures = zoom<SVGSVGElement, unknown>()
    .filter((event: MouseEvent) => (isWheel(event) ? zooms(event) : !event.ctrlKey && !event.button))
    .wheelDelta(doublings)
    // A hand that clicks is never quite still.
    .clickDistance(4)
    .on('start zoom end', hear);

  function turn(event: WheelEvent): void {
    const { k } = zoomTransform(svg);
    const across = sidewaysIn(event);
    // At the last zoom, too: else the browser would go on with the whole page.
    if (zooms(event)) event.preventDefault();
    else if (across !== 0 && k > 1) {
      event.preventDefault();
      gestures.translateBy(drawn, -across / k, 0);
    }
  }

  const drawn: Drawn = select(svg);
  // Before d3, which keeps the page from scrolling under any finger that it hears of.
  drawn.call(withoutScrolling).on('wheel.sideways', turn, { passive: false }).call(gestures);
  // Each of two clicks has placed the cursor.
  drawn.on('dblclick.zoom', null);

  return {
    /** Tells the gestures what is on view: they go on from there. */
    follow({ left, right, height }: Placing, view: TimeWindow, endMs: number): void {
      if (isHeld) return;
      whole = scaleLinear([0, endMs], [left, right]);
      const plot: [[number, number], [number, number]] = [
        [left, 0],
        [right, height],
      ];
      gestures.extent(plot).translateExtent(plot);
      gestures.scaleExtent([1, Math.max(1, endMs / shortestMs)]);
      isFollowing = true;
      gestures.transform(drawn, transformTo(view, whole));
      isFollowing = false;
    },
  };
}

/** Keeps from d3 a single finger that moves up or down: the page scrolls. */
function withoutScrolling(drawn: Drawn): void {
  let first: Touch | undefined;
  drawn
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

/** A pinch on a trackpad comes as a wheel with Ctrl. */
export function zooms({ ctrlKey, metaKey }: Pick<WheelEvent, 'ctrlKey' | 'metaKey'>): boolean {
  return ctrlKey || metaKey;
}

type Turn = Pick<WheelEvent, 'deltaX' | 'deltaY' | 'deltaMode' | 'shiftKey'>;

/** @returns how far a wheel goes sideways, in pixels; 0 when it goes up or down. Shift turns a wheel sideways, which not every browser says. */
export function sidewaysIn({ deltaX, deltaY, deltaMode, shiftKey }: Turn): number {
  const [x, y] = shiftKey && deltaX === 0 ? [deltaY, 0] : [deltaX, deltaY];
  return isAcross(x, y) ? x * (deltaMode === 1 ? 16 : 1) : 0;
}

/** @returns by how many powers of two a wheel zooms in: a pinch little by little, and a notch of a mouse by no more than a half. */
export function doublings({ deltaY, deltaMode }: Pick<Turn, 'deltaY' | 'deltaMode'>): number {
  return Math.min(0.5, Math.max(-0.5, -deltaY * (deltaMode === 1 ? 0.5 : 0.02)));
}
