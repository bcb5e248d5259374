/** The home page's pictures of the stage: its running system before any script has loaded, and the primers' cards. */
import type { StageSize } from '../../core/frame/stage/plan.ts';
import type { BeatPlay } from '../../lessons/kit/source/open/beat-play.ts';
import { idsOfBeat } from '../../lessons/kit/story/beat-ids.ts';
import type { Primer } from '../../lessons/kit/source/open/primer.ts';
import { posterPlay, stillOf } from '../../lessons/kit/source/open/still.ts';
import { type Markup, markup, type PageParts, responsiveSvg, trusted } from '../html.ts';
import { openHero, replyTo } from '../pages/home/hero-play.ts';
import { cached } from './generator/cache.ts';
import { readBeats } from './primers.ts';
import { shapesSvg } from './shapes-svg.ts';

/** In a window of 1280 × 800, and on a phone. */
const heroRooms = { wide: { width: 720, height: 330 }, small: { width: 328, height: 210 } };
const cardRoom = { width: 328, height: 190 };

export function heroParts(): PageParts {
  const play = openHero();
  const { description } = stillOf(play, heroRooms.wide);
  return { hero: responsiveSvg(heroRooms, description, (room) => drawn(play, room)), reply: trusted(replyTo(play)) };
}

/** @param root the repository. */
export function primerCard(root: string, primer: Primer): Markup {
  const { id, title, question } = primer;
  const beats = readBeats(root, primer);
  return markup`<li><a href="./${id}.html" data-card>
    ${primerSvg(root, primer)}
    <h3>${title}</h3><p>${question}</p>
    <span class="seen" data-lesson="${id}" data-beats="${beats.map(idsOfBeat).join(' ')}"></span>
  </a></li>`;
}

export function primerSvg(root: string, primer: Primer): Markup {
  const beats = readBeats(root, primer);
  const picture = cached(['primer card', primer.id, beats], undefined, () =>
    drawn(posterPlay(primer, beats), cardRoom),
  );
  return markup`<svg class="primer-stage" viewBox="0 0 ${cardRoom.width} ${cardRoom.height}" aria-hidden="true">${trusted(picture)}</svg>`;
}

const drawn = (play: BeatPlay, room: StageSize): string => shapesSvg(stillOf(play, room).shapes);
