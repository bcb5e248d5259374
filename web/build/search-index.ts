import { existsSync, readFileSync } from 'node:fs';
import { examples } from '../../lessons/extras/glossary-runs.ts';
import { type PathStep, pathSteps } from '../../lessons/extras/path.ts';
import { sets } from '../../lessons/extras/playground/sets.ts';
import { lessons } from '../../lessons/index.ts';
import { isLesson } from '../../lessons/kit/lesson.ts';
import { glossary, type GlossaryTerm, type TermId } from '../../lessons/kit/story/glossary.ts';
import { isMeaningful, wordsIn } from '../search/words.ts';
import { designEntries } from './design-entries.ts';
import { guideEntries, searchedPages } from './manual/manual-search.ts';
import { pages } from './pages.ts';
import { outlineStep } from './reading/outline.ts';
import { rulesEntries } from './rules-pages.ts';
import type { SearchEntry } from './search-entry.ts';
import { dataModule, type Targets } from './target.ts';
import { lessonText, primerText } from './text-files.ts';

/** Makes `import { entries } from 'zootrope:search'` give the search index's entries, and `zootrope:manual` the manual's sections. @param root the repository. */
export function searchTargets(root: string): Targets {
  const make = (): string => dataModule(entriesOf(root), 'entries');
  return {
    'zootrope:search': { kind: 'module', needs: lessons.map(outlineStep), make },
    'zootrope:manual': { kind: 'module', make: () => dataModule(searchedPages(root), 'pages') },
  };
}

function entriesOf(root: string): SearchEntry[] {
  const stories = pathSteps.map((step) => storyEntry(root, step));
  const others = pages.flatMap(({ name, heading, search }): SearchEntry[] =>
    search ? [{ kind: 'page', title: heading, href: `./${name}.html`, text: '', ...search }] : [],
  );
  const terms = Object.entries<GlossaryTerm>(glossary).map(([id, { term, definition, also = '' }]): SearchEntry => {
    const href = `./explore.html#/glossary/${id}`;
    return { kind: 'term', title: term, place: 'Glossary', href, keywords: also, text: definition };
  });
  const playground = sets.map(({ id, title, summary, question, variants }): SearchEntry => {
    const keywords = [...variants.map((variant) => variant.title), setKeywords[id] ?? ''].join(', ');
    const text = [summary, question, ...variants.map((variant) => variant.summary)].join(' ');
    const href = `./explore.html#/${id}`;
    return { kind: 'set', title, place: 'Playground', href, keywords, subjects: synonymsFor(id), text };
  });
  return [
    ...stories,
    ...designEntries(root),
    ...others,
    traceEntry,
    ...rulesEntries(),
    ...guideEntries(root),
    ...terms,
    ...playground,
  ];
}

const traceEntry: SearchEntry = {
  kind: 'page',
  title: 'Step through a trace',
  place: 'Debugger',
  href: './explore.html#/trace',
  keywords: 'ndjson, recording, trace file',
  text: '',
};

function storyEntry(root: string, { story, chapter }: PathStep): SearchEntry {
  const { id, title, question } = story;
  const file = `${root}/lessons/${id}/keywords.txt`;
  const keywords = `${title}\n${existsSync(file) ? readFileSync(file, 'utf8') : ''}`;
  const entry = { title, question, href: `./${id}.html`, thumbnail: id, keywords, area: areaOf(id, chapter.id) };
  if (isLesson(story)) {
    const subjects = `${story.topic}, ${synonymsFor(id)}`;
    return { ...entry, kind: 'lesson', place: chapter.name, subjects, text: sortedWords(lessonText(root, story)) };
  }
  const text = primerText(root, story);
  const headings = text.match(/(?<=^## ).*/gm) ?? [];
  const subjects = ['primer, introduction, basics, tutorial, explained', ...headings].join('\n');
  return { ...entry, kind: 'primer', place: 'Primer', subjects, text: sortedWords(text) };
}

/** The search only counts a text's words, and sorted words compress to about half the size. */
const sortedWords = (text: string): string => wordsIn(text).filter(isMeaningful).sort().join(' ');

const chaptersAboutCalls = new Set(['retries', 'breakers']);
/** Stories of other chapters whose symptoms an HTTP client sees too. */
const generalStories = new Set(['stale-read', 'partial-failure', 'clocks']);

function areaOf(story: string, chapter: string): SearchEntry['area'] {
  // Its retries are a ZooKeeper client's.
  if (story === 'kazoo-retry') return 'coordination';
  return chaptersAboutCalls.has(chapter) || generalStories.has(story) ? undefined : 'coordination';
}

/** @returns the synonyms of the glossary's terms whose example is a run of this lesson or playground set. */
function synonymsFor(model: string): string {
  return Object.entries<GlossaryTerm>(glossary)
    .filter(([id]) => examples[id as TermId].lesson === model)
    .flatMap(([, { also }]) => also ?? [])
    .join(', ');
}

const setKeywords: Readonly<Record<string, string>> = {
  'playground/logs': 'consensus, Raft, Paxos, state machine replication',
};
