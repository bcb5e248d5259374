import { writtenRun, posterOf, posterStep } from '../runs.ts';
import { game } from '../../../lessons/extras/gateway/incidents.ts';
import { lessons } from '../../../lessons/index.ts';
import { idleDay, idleDayStep, heroFigure } from '../home.ts';
import { type Target, type Targets, targetsFor } from '../target.ts';
import { type Preview, previewSize, previewSvg } from './preview-svg.ts';
import { rasterize } from './rasterize.ts';
import { escaped } from '../../../core/frame/figure/svg.ts';

/** What chats show of a link: `index.png` for the home page, and `ID.png` for each lesson. @param root the repository. */
export function previewTargets(root: string): Targets {
  const picture = (preview: () => Preview, ...needs: string[]): Target => {
    return { kind: 'file', needs, make: () => rasterize(root, previewSvg(preview())) };
  };
  return {
    'index.png': picture(ofHome),
    'gateway.png': picture(ofGame, idleDayStep),
    'write.png': picture(ofText),
    'incident.png': picture(ofIncident),
    ...targetsFor(lessons, (lesson) => ({ [`${lesson.id}.png`]: picture(() => ofLesson(lesson), posterStep(lesson)) })),
  };
}

function ofLesson(lesson: (typeof lessons)[number]): Preview {
  const { question, title, minutes } = lesson;
  return { heading: question, foot: `${title} · ${minutes} minutes`, figure: posterOf(lesson) };
}

function ofGame(): Preview {
  return { heading: game.question, foot: 'A game of three minutes', figure: idleDay() };
}

function ofText(): Preview {
  const figure = writtenRun('A frozen holder');
  return { heading: 'Your own run, in a few sentences', foot: 'Write what goes wrong, and see it run', figure };
}

function ofIncident(): Preview {
  const figure = heroFigure();
  return { heading: 'What happened to our lock last night?', foot: 'Drop your ZooKeeper logs and see', figure };
}

function ofHome(): Preview {
  return { heading: 'See why it broke.', foot: 'ZooKeeper locks, retries and circuit breakers', figure: heroFigure() };
}

export interface Head {
  /** The name of its file, without `.html`. */
  name: string;
  title: string;
  /** In a chat, above the picture. */
  heading: string;
  description: string;
  /** Which preview it has, where that is another page's. */
  picture?: string;
}

/**
 * @param site where the site will be, as `https://example.org/zootrope/`. Most crawlers want whole addresses, so without one only
 * those find the picture that take a relative one.
 * @returns what the head of a page says of it, to browsers, search engines and chats.
 */
export function headTags(page: Head, site = process.env['SITE_URL']): string {
  const { name, title, heading, description, picture = name } = page;
  const address = (file: string) => (site ? new URL(file, site.replace(/\/*$/, '/')).href : `./${file}`);
  const own = address(name === 'index' ? '' : `${name}.html`);
  const tags: Record<string, string> = {
    'og:site_name': 'Zootrope',
    'og:type': name === 'index' ? 'website' : 'article',
    'og:title': heading,
    'og:description': description,
    ...(site && { 'og:url': own }),
    'og:image': address(`${picture}.png`),
    'og:image:width': String(previewSize.width),
    'og:image:height': String(previewSize.height),
    'og:image:alt': heading,
  };
  return [
    `<title>${escaped(title)}</title>`,
    `<meta name="description" content="${escaped(description)}">`,
    ...Object.entries(tags).map(([key, text]) => `<meta property="${key}" content="${escaped(text)}">`),
    // Twitter takes all else from the tags above.
    '<meta name="twitter:card" content="summary_large_image">',
    ...(site ? [`<link rel="canonical" href="${escaped(own)}">`] : []),
  ].join('\n    ');
}
