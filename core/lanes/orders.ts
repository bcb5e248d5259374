import { nameOf } from '../text/names.ts';
import { resourceOf } from './holdings.ts';
import type { Arrow } from '../frame/figure/figure.ts';
import { effectsIn, type LaneOf, stepsOf } from '../frame/figure/run.ts';
import { type LookChange, ground, inTurn } from '../frame/figure/spans.ts';
import { refusalsOf, writeArrow } from './stored.ts';

/**
 * Whose orders somebody follows, and those orders that change it or are refused. To obey an earlier leader, once there is
 * another, is harm.
 *
 * @param id the address of a resource: `shop`.
 * @param what the leader decides: `prices`.
 */
export function obeys(id: string, name: string, what: string): LaneOf {
  return (run) => {
    const terms = effectsIn(stepsOf(run, 'election'), 'lead');
    const { writes, checks } = resourceOf(run, id)!;
    const followed: LookChange[] = [];
    const arrows: Arrow[] = [];
    let latest = 0;
    for (const write of writes) {
      const { atMs, who, token, taken } = write;
      // A zxid is too long to be read: terms are 1, 2, 3.
      const number = checks ? terms.findIndex(({ effect }) => effect['epoch'] === token) + 1 : undefined;
      const tone = terms.findLast((term) => term.atMs <= atMs)?.who === who ? 'done' : 'harm';
      const says = `${nameOf(who)}’s ${what}`;
      const last = followed.at(-1);
      latest = Math.max(latest, number ?? 0);
      // Number 0 only says who leads. The first leader has nobody to be told apart from.
      const isAnnouncement = write.name === '#0';
      if ((taken && last?.says === says && last.tone === tone) || (isAnnouncement && number === 1)) continue;
      const arrow = writeArrow(run, id, write, number, latest);
      // Until there is a second leader, there is nothing to compare a number with.
      if (atMs < (terms[1]?.atMs ?? 0)) delete arrow.number;
      if (taken && tone === 'harm') arrow.tone = tone;
      if (taken && isAnnouncement) arrow.label = `tells ${name[0]!.toLowerCase()}${name.slice(1)}`;
      arrows.push(arrow);
      if (taken && !isAnnouncement) followed.push({ atMs, ...ground(tone, says, `${nameOf(who)}’s`) });
    }
    return { id, name, spans: [...inTurn(followed), ...refusalsOf(arrows)], arrows };
  };
}
