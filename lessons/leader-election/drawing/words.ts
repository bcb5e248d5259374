/** What a screen reader hears about the line and the receivers. */
import type { Stage } from '../../../core/pictures/stage/stage.ts';
import { hasHappened, type Instant, valueAt } from '../../../core/pictures/stage/track.ts';
import { type ElectionBoard, firstIn, isDuring, placeOf, pricesIn } from './data.ts';

export function nameOf({ boxes }: Stage, id: string): string {
  return boxes.find((box) => box.id === id)?.name ?? id;
}

/** @returns undefined for a candidate, whose usual words will do. */
export function factsOf(stage: Stage, election: ElectionBoard, id: string, now: Instant): string[] | undefined {
  if (id === election.elector) return lineFacts(stage, election, now);
  return election.receivers.includes(id) ? receiverFacts(stage, election, id, now) : undefined;
}

function lineFacts(stage: Stage, { candidates, line, minority, watches }: ElectionBoard, now: Instant): string[] {
  const places = candidates.flatMap((owner) => placeOf(line, owner, now.atMs) ?? []);
  const facts = places.map((place) => {
    const subject = `${nameOf(stage, place.owner)}’s znode ${place.number}`;
    if (!isDuring(place, now.atMs)) return `${subject} is gone`;
    if (place === firstIn(line, now.atMs)) return `${subject} is first in line`;
    const watch = watches.find((own) => own.owner === place.owner && isDuring(own, now.atMs));
    return `${subject} waits${watch ? ` behind znode ${watch.number}` : ''}`;
  });
  const remembered = minority && valueAt(minority.isCut, now) ? firstIn(minority.line, now.atMs) : undefined;
  if (remembered) facts.push(`one server is cut off, and has ${nameOf(stage, remembered.owner)} first in line`);
  return facts.length > 0 ? facts : ['nobody is in line'];
}

function receiverFacts(stage: Stage, { orders }: ElectionBoard, id: string, now: Instant): string[] {
  const received = orders.filter((order) => order.receiver === id && hasHappened(order, now));
  const current = pricesIn(received).at(-1);
  const highest = received.findLast(({ fate }) => fate !== 'refused')?.token;
  const refused = received.findLast(({ fate }) => fate === 'refused');
  const source = current && `${nameOf(stage, current.who)}${current.fate === 'harmful' ? ', the old leader' : ''}`;
  return [
    current ? `shows ${current.price} from ${source}` : 'has no price',
    ...(highest === undefined ? [] : [`has seen token ${highest}`]),
    ...(refused ? [`has refused token ${refused.token}`] : []),
  ];
}
