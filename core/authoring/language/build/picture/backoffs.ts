/** A single call that is retried: how long each wait is, and how much of it comes after the service is back. */
import type { Band, Timeline, Lane, Span } from '../../../../pictures/timeline/timeline.ts';
import { cutAt } from '../../../../pictures/timeline/spans.ts';
import { formatRoughDuration } from '../../../../text/duration.ts';

export function withBackoffs(figure: Timeline, callers: readonly string[]): Timeline {
  const lanes = figure.lanes.map((lane) => (callers.includes(lane.id) && lane.rows === 1 ? withWaits(lane) : lane));
  const service = lanes.findIndex(({ id }) => id === 'service');
  const caller = lanes[service - 1];
  const isRetrying = caller?.rows === 1 && callers.includes(caller.id) && caller.marks.length > 1;
  return {
    ...figure,
    lanes,
    bands: [...figure.bands, ...(isRetrying ? needlessWaits(caller, lanes[service]!, figure.endMs) : [])],
  };
}

const isWait = ({ look, tone }: Span): boolean => look === 'thin' && tone === 'waits';

/** The ticks of its tries cut a long wait into backoffs. One that has no room for words shows its length. */
function withWaits(lane: Lane): Lane {
  const triesMs = lane.marks.flatMap(({ look, atMs }) => (look === 'tick' ? atMs : []));
  if (triesMs.length === 0) return lane;
  const spans = lane.spans.flatMap((span) => {
    if (!isWait(span)) return span;
    return cutAt(span, triesMs).map((wait): Span => ({
      ...wait,
      shortest: formatRoughDuration(wait.toMs - wait.fromMs),
    }));
  });
  return { ...lane, spans };
}

/** A shorter one, as a share of the time axis, isn't worth a band. */
const leastShare = 0.1;

function needlessWaits(caller: Lane, service: Lane, endMs: number): Band[] {
  const recoveries = service.spans.filter(({ tone }, at) => tone === 'holds' && service.spans[at - 1]?.tone === 'done');
  return recoveries.flatMap(({ fromMs, toMs: untilMs }): Band[] => {
    const wait = caller.spans.find((span) => isWait(span) && span.fromMs < fromMs && span.toMs > fromMs);
    const toMs = Math.min(wait?.toMs ?? fromMs, untilMs);
    const between: Band['between'] = [caller.id, service.id];
    return toMs - fromMs < leastShare * endMs
      ? []
      : [{ between, fromMs, toMs, label: 'up again, but not tried', short: 'needless wait' }];
  });
}
