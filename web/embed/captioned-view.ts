import type { ViewSteps } from '../../core/pictures/views/view.ts';
import type { TimelinePainter } from '../../core/pictures/views/timeline.ts';
import type { AttributeReader } from '../../lessons/kit/element/attributes.ts';

/** What the element knows before it loads a view. */
export interface ViewOrder {
  text: string;
  read: AttributeReader;
  drawTimeline: TimelinePainter;
}

export interface CaptionedView extends ViewSteps {
  title: string;
  caption: string;
}
