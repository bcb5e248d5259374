import { findLesson } from '../../../lessons/kit/choose.ts';
import { lessons } from '../../../lessons/index.ts';
import { variantOf } from '../../../lessons/kit/model.ts';
import { posterOf } from '../run-of.ts';
import { svgHtml } from './gallery.ts';

/** The ways in for a docs author, a teacher, and somebody with last night's files. */
export function doorsHtml(): string {
  const picture = (id: string, variant = 'as-written') => {
    const lesson = findLesson(lessons, id);
    return svgHtml(posterOf(lesson, variantOf(lesson, variant)));
  };
  const doors = [
    {
      href: './manual-embedding.html',
      name: 'For docs',
      says: 'Two lines of HTML put a live figure on your page.',
      poster: `<code>&lt;zootrope-figure lesson="lease"&gt;</code>${picture('lease')}`,
    },
    {
      href: './course.html',
      name: 'For teams',
      says: 'Pick a few lessons and send one link.',
      poster: ['session', 'did-it-happen', 'circuit-breaker', 'clocks'].map((id) => picture(id)).join(''),
    },
    {
      href: './incident.html',
      name: 'For incidents',
      says: 'Your ZooKeeper’s files know who held the lock last night.',
      poster: picture('two-holders', 'partitioned'),
    },
  ];
  return doors
    .map(
      ({ href, name, says, poster }) =>
        `<a href="${href}" data-card><span class="poster" aria-hidden="true">${poster}</span><h2>${name}</h2><p>${says}</p></a>`,
    )
    .join('');
}
