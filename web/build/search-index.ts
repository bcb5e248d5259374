import { existsSync, readFileSync } from 'node:fs';
import { glossary, type GlossaryTerm } from '../../lessons/kit/story/glossary.ts';
import { lessons } from '../../lessons/index.ts';
import { sets } from '../../lessons/extras/playground/sets.ts';
import { primers } from '../../lessons/primers.ts';
import { manualEntries } from './manual/manual-pages.ts';
import { pages } from './pages.ts';
import { outlineStep } from './reading/outline.ts';
import { dataModule, type Targets } from './target.ts';
import { lessonText, primerText } from './text-files.ts';

/** Something that can be found: a lesson, a page, a glossary term, a playground set. */
export interface SearchEntry {
  kind: 'lesson' | 'page' | 'term' | 'set';
  title: string;
  /** Where it is on the site. */
  place: string;
  href: string;
  /** What people type to find it: symptoms, log lines, exceptions. */
  keywords: string;
  text: string;
  /** Products that it has the answer for. A query that names one always finds it. */
  names?: readonly string[];
}

/** Makes `import { entries } from 'zootrope:search'` give the search index's entries. @param root the repository. */
export function searchTargets(root: string): Targets {
  const make = (): string => dataModule(entriesOf(root), 'entries');
  return { 'zootrope:search': { kind: 'module', needs: lessons.map(outlineStep), make } };
}

function entriesOf(root: string): SearchEntry[] {
  const stories = lessons.map((lesson): SearchEntry => {
    const { id, title, question, path } = lesson;
    const file = `${root}/lessons/${id}/keywords.txt`;
    const keywords = `${title}\n${existsSync(file) ? readFileSync(file, 'utf8') : ''}`;
    const text = lessonText(root, lesson);
    return { kind: 'lesson', title: question, place: path, href: `./${id}.html`, keywords, text };
  });
  const introductions = primers.map((primer): SearchEntry => {
    const { id, title, question } = primer;
    const keywords = `${question} primer, introduction, basics, tutorial`;
    return { kind: 'page', title, place: 'Primer', href: `./${id}.html`, keywords, text: primerText(root, primer) };
  });
  const terms = Object.entries<GlossaryTerm>(glossary).map(([id, { term, definition, also = '' }]): SearchEntry => {
    const href = `./explore.html#/glossary/${id}`;
    return { kind: 'term', title: term, place: 'Glossary', href, keywords: also, text: definition };
  });
  const playground = sets.map(({ id, title, summary, question, variants }): SearchEntry => {
    const keywords = variants.map((variant) => variant.title).join(', ');
    const text = [summary, question, ...variants.map((variant) => variant.summary)].join(' ');
    return { kind: 'set', title, place: 'Playground', href: `./explore.html#/${id}`, keywords, text };
  });
  const manual = manualEntries(root).map(({ title, href, text }): SearchEntry => {
    return { kind: 'page', title, place: 'Manual', href, keywords: manualKeywords[href] ?? '', text };
  });
  const others = pages.flatMap(({ name, heading, search }): SearchEntry[] =>
    search ? [{ kind: 'page', title: heading, href: `./${name}.html`, text: '', ...search }] : [],
  );
  return [...stories, ...introductions, ...others, ...manual, ...terms, ...playground];
}

const manualKeywords: Readonly<Record<string, string>> = {
  './manual.html': 'installation, npm, npx, CLI, README, source code, licence, license, getting started',
  './manual-embedding.html':
    'embed, docs, documentation, blog, slides, wiki, iframe, web component, VitePress, Docusaurus, MkDocs, Markdown',
};
