import { amendLane } from '../kit/amend-lane.ts';
import type { Arrow, Span } from '../../core/pictures/timeline/timeline.ts';
import { holdingsOf } from '../../core/analysis/facts/holdings.ts';
import { effectsIn, stepsOf } from '../../core/analysis/facts/steps.ts';
import { stopAt } from '../../core/pictures/timeline/lanes/states.ts';
import type { BandOf, LaneOf, RunView } from '../../core/pictures/timeline/run-view.ts';
import { type LookChange, during, ground, inTurn } from '../../core/pictures/timeline/spans.ts';
import { textOf } from '../../core/trace/fields.ts';
import { nameOf } from '../../core/text/names.ts';
import { participantOf } from '../../core/trace/participant-of.ts';
import { bothHold } from '../../core/pictures/timeline/lanes/bands.ts';
import { beliefs } from '../../core/pictures/timeline/lanes/beliefs.ts';
import { stored } from '../../core/pictures/timeline/lanes/stored.ts';
import { inStock } from './cast.ts';

const intrudes = {
  tone: 'harm',
  wrong: false,
  label: 'works without the lock',
  short: 'no lock',
  says: 'has no lock',
} as const;

const isWaiting = ({ look, tone }: Span) => look === 'thin' && tone === 'waits';

/** A contender: whom it watches, the notification that wakes it, and whether it is right to believe that it holds the lock. */
export function contender(who: string): LaneOf {
  // A belief counts as false from the end of a holding to the next, so also before the first.
  const holdings = ({ trace, endMs }: RunView) => [
    { participant: who, fromMs: 0, toMs: 0 },
    ...holdingsOf(trace, endMs),
  ];
  return amendLane(beliefs(who, { machine: 'lock', holdings, says: 'acts as holder' }), ({ spans, marks }, run) => {
    const steps = stepsOf(run.trace, `${who}/lock`);
    for (const { atMs: fromMs, effect } of effectsIn(steps, 'submit')) {
      if (effect['id'] !== 'watch') continue;
      const label = `watches ${nameOf(ownerOf(textOf(effect['request'], 'path')))}`;
      spans = during(spans, [{ fromMs, toMs: Infinity }], (span) => isWaiting(span) && { label, says: label });
    }
    const gaveUp = effectsIn(steps, 'failed');
    const gone = gaveUp.map(({ atMs }) => ({ fromMs: atMs, toMs: Infinity }));
    const arrows = steps
      .filter(({ event }) => event.type === 'notified')
      .map(({ atMs, event }): Arrow => {
        const from = ownerOf(textOf(event, 'path'));
        const label = `${nameOf(from)} is gone`;
        return { from, to: who, sentMs: atMs, arrivedMs: atMs, tone: 'calls', label, short: 'gone' };
      });
    return {
      spans: during(spans, gone, { says: 'gave up' }).map((span) =>
        span.wrong && span.look === 'bar' ? { ...span, ...intrudes } : span,
      ),
      marks: [...marks, ...gaveUp.map(stopAt)],
      arrows,
    };
  });
}

/** Two clients work at once, with the lock or without. The band names them, because it may cross the lane of a third. */
export function bothWork(names: readonly string[]): BandOf {
  return (lanes, harms, run) =>
    bothHold(names, 'both work', 'both in')(lanes, harms, run).map((band) => {
      const short = band.between.map(run.nameOf).join(' and ');
      return { ...band, label: `${short} ${band.label}`, short };
    });
}

/** `/lock/bo-lock-0000000001` → `bo` */
function ownerOf(path = ''): string {
  return path.slice(path.lastIndexOf('/') + 1, path.lastIndexOf('-lock-'));
}

/** The count that each write leaves, and what it should be after that many sales. */
function countsIn(run: RunView): LookChange[] {
  const changes: LookChange[] = [{ atMs: 0, ...ground('done', `${inStock} left`, `${inStock}`) }];
  const read = new Map<string, number>();
  let [count, really] = [inStock, inStock];
  for (const { atMs, event } of stepsOf(run.trace, 'resource')) {
    const who = participantOf(String(event['from']));
    if (event.type === 'read') read.set(who, count);
    if (event.type !== 'write') continue;
    // Before format 1.2 a write had no number. It stands for one less than its writer has read.
    const written = Number(event['value']);
    count = Number.isNaN(written) ? (read.get(who) ?? count) - 1 : written;
    really--;
    const look =
      count === really
        ? ground('done', `${count} left`, `${count}`)
        : ground('harm', `${count}, not ${really}`, `${count}`);
    changes.push({ atMs, ...look });
  }
  return changes;
}

/** The stock count. The client that overwrites it may be the rightful holder, so no write is labelled as late. */
export const stock = amendLane(stored('resource', 'The stock', 'count'), ({ arrows = [] }, run) => {
  const named = (arrow: Arrow) => (arrow.tone === 'harm' ? { ...arrow, label: 'overwrites', short: undefined } : arrow);
  return { spans: inTurn(countsIn(run)), arrows: arrows.map(named) };
});
