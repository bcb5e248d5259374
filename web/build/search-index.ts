import { existsSync, readFileSync } from 'node:fs';
import { fallacies } from '../../lessons/extras/fallacies.ts';
import { game } from '../../lessons/extras/gateway/incidents.ts';
import { glossary, type GlossaryTerm } from '../../lessons/kit/story/glossary.ts';
import { lessons } from '../../lessons/index.ts';
import { sets } from '../../lessons/extras/playground/sets.ts';
import { clientNotes } from '../../lessons/extras/services/client-notes.ts';
import { manualEntries } from './manual/manual-pages.ts';
import { storyStep } from './stories.ts';
import type { Targets } from './target.ts';
import { lessonText } from './text-files.ts';

/** Something that can be found: a lesson, a page, a glossary term, a playground set. */
export interface SearchEntry {
  kind: 'lesson' | 'page' | 'term' | 'set';
  title: string;
  /** Where it is on the site. */
  place: string;
  href: string;
  /** What people type who are looking for it: symptoms, log lines, exceptions. */
  keywords: string;
  text: string;
}

/** Makes `import { entries } from 'zootrope:search'` give all that can be searched for. @param root the repository. */
export function searchTargets(root: string): Targets {
  const make = (): string => `export const entries = ${JSON.stringify(entriesOf(root))};`;
  return { 'zootrope:search': { kind: 'module', needs: lessons.map(storyStep), make } };
}

/** @param root the repository. */
function entriesOf(root: string): SearchEntry[] {
  const told = lessons.map((lesson): SearchEntry => {
    const { id, title, question, path } = lesson;
    const file = `${root}/lessons/${id}/keywords.txt`;
    const keywords = `${title}\n${existsSync(file) ? readFileSync(file, 'utf8') : ''}`;
    const text = lessonText(root, lesson).markdown;
    return { kind: 'lesson', title: question, place: path, href: `./${id}.html`, keywords, text };
  });
  const terms = Object.entries<GlossaryTerm>(glossary).map(([id, { term, says, also = '' }]): SearchEntry => {
    const href = `./explore.html#/glossary/${id}`;
    return { kind: 'term', title: term, place: 'Glossary', href, keywords: also, text: says };
  });
  const ground = sets.map(({ id, title, summary, question, variants }): SearchEntry => {
    const keywords = variants.map((variant) => variant.title).join(', ');
    const text = [summary, question, ...variants.map((variant) => variant.summary)].join(' ');
    return { kind: 'set', title, place: 'Playground', href: `./explore.html#/${id}`, keywords, text };
  });
  const manual = manualEntries(root).map(({ title, href, text }): SearchEntry => {
    return { kind: 'page', title, place: 'Manual', href, keywords: manualKeywords[href] ?? '', text };
  });
  return [
    ...told,
    ...pages.map((page): SearchEntry => ({ kind: 'page', text: '', ...page })),
    ...manual,
    ...terms,
    ...ground,
  ];
}

const manualKeywords: Readonly<Record<string, string>> = {
  './manual.html': 'installation, npm, npx, CLI, README, source code, licence, license, getting started',
  './manual-embedding.html':
    'embed, docs, documentation, blog, slides, wiki, iframe, web component, VitePress, Docusaurus, MkDocs, Markdown',
};

const pages: readonly Omit<SearchEntry, 'kind' | 'text'>[] = [
  {
    title: 'Who held the lock? See it in your ZooKeeper’s files.',
    place: 'Your own logs',
    href: './incident.html',
    keywords:
      'incident report, outage, post-mortem, postmortem, last night, two jobs ran twice, transaction log, snapshot, version-2, dataDir, zootrope open',
  },
  {
    title: 'Which lock? Look up your client.',
    place: 'Reference',
    href: './locks.html',
    keywords: `compare locks, comparison table, versus, vs, defaults, ${Object.values(clientNotes)
      .map(({ service, name }) => `${service} ${name}`)
      .join(', ')}`,
  },
  {
    title: 'Your own run, in a few sentences',
    place: 'Playground',
    href: './write.html',
    keywords: 'describe a scenario, what if, simulate, simulator, deadlock, two locks, language',
  },
  {
    title: game.question,
    place: 'Game',
    href: `./${game.id}.html`,
    keywords: 'game, play, overload, load shedding, queue limit, on call, Black Friday',
  },
  {
    title: 'The eight fallacies of distributed computing',
    place: 'Fallacies',
    href: './fallacies.html',
    keywords: fallacies.map(({ believed }) => believed).join(' '),
  },
  {
    title: 'A course for your team',
    place: 'Course',
    href: './course.html',
    keywords: 'teach, curriculum, onboarding, training, workshop, playlist, handout',
  },
];
