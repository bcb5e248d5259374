/** Runs written in sentences, from `texts/`. Each file name stands for one way of using the command line. */
import { fieldsOf } from './compare.ts';
import { lazy, type Probe } from './probe.ts';
import { jsonOf, type Project } from './project.ts';
import type { Observation, Release } from './release.ts';

interface Verdict {
  expect: (boolean | null)[];
  mistakes: { line: number; instead?: string }[];
}

const uses: Record<string, (project: Project, path: string) => Probe[]> = {
  'all.md': everyText,
  'verdict.md': writtenVerdict,
  'true.txt': (project, path) => [ran(project, path), piped(project, path), drawn(project, path)],
  'mixed.txt': (project, path) => [ran(project, path)],
  'mistake.txt': (project, path) => [ran(project, path)],
  'near-miss.txt': (project, path) => [corrected(project, path)],
  'calm.txt': (project, path) => [broken(project, path)],
};

/** @throws for a file that nothing would open. */
export function texts(release: Release, project: Project): Probe[] {
  return release.filesIn('texts').flatMap((file) => {
    const use = uses[file];
    if (!use) throw new Error(`unknown file texts/${file}; use one of ${Object.keys(uses).join(', ')}`);
    return use(project, `texts/${file}`);
  });
}

async function verdictOn(project: Project, text: string, ...flags: string[]): Promise<Verdict> {
  return jsonOf(await project.zootrope(['run', '-', ...flags, '--json'], text)) as Verdict;
}

/** A page with one text under each heading. */
function everyText(project: Project, path: string): Probe[] {
  const check = lazy(() => project.zootrope(`check ${path} --seeds 2 --json`));
  const report = async () => jsonOf(await check()) as { texts: Verdict[] };
  const headings = [...project.read(path).matchAll(/^## (.*)/gm)].map((match) => match[1]!);
  const each = headings.map((heading, index): Probe => {
    async function observe(): Promise<Observation> {
      const verdict = (await report()).texts[index];
      return { expect: verdict?.expect, mistakes: verdict?.mistakes.length };
    }
    return [`text: ${heading}`, observe];
  });
  const whole = async () => ({ exit: (await check()).exit, fields: fieldsOf(await report()) });
  return [['check PAGE.md --json', whole], ...each];
}

/** A page into which `check --write` has written a verdict. */
function writtenVerdict(project: Project, path: string): Probe[] {
  const page = project.read(path);
  async function figure(): Promise<Observation> {
    const { exit, stdout } = await project.zootrope(`figure - --page ${path}`, page);
    return { exit, isDrawn: stdout.includes('<svg') };
  }
  const check = async () => ({ exit: (await project.zootrope(`check ${path} --seeds 1`)).exit });
  async function rewrite(): Promise<Observation> {
    const site = 'https://docs.example/zootrope';
    const { exit } = await project.zootrope(`check ${path} --seeds 1 --write --site ${site}`);
    const verdicts = project.read(path).match(/^>.*/gm) ?? [];
    return { exit, verdicts: verdicts.length, isLink: verdicts[0]?.includes(`${site}/`) };
  }
  return [
    ['figure - --page, as the hook for MkDocs calls it', figure],
    ['a page with a written verdict still passes check', check],
    // Last, because it changes the page.
    ['check --write --site replaces it', rewrite],
  ];
}

function ran(project: Project, path: string): Probe {
  async function observe(): Promise<Observation> {
    const ended = await project.zootrope(`run ${path} --json`);
    const verdict = jsonOf(ended) as Verdict;
    const lines = verdict.mistakes.map(({ line }) => line);
    return { exit: ended.exit, expect: JSON.stringify(verdict.expect), lines, fields: fieldsOf(verdict) };
  }
  return [`run ${path.replace('texts/', '')} --json`, observe];
}

function piped(project: Project, path: string): Probe {
  const observe = async () => ({ expect: (await verdictOn(project, project.read(path), '--seed', '3')).expect });
  return ['run - --seed --json', observe];
}

function drawn(project: Project, path: string): Probe {
  async function observe(): Promise<Observation> {
    const { exit } = await project.zootrope(`figure ${path} --out figure.svg`);
    return { exit, isDrawn: exit === 0 && project.read('figure.svg').includes('<svg') };
  }
  return ['figure FILE.txt', observe];
}

function corrected(project: Project, path: string): Probe {
  async function observe(): Promise<Observation> {
    const { mistakes } = await verdictOn(project, project.read(path));
    return { is: mistakes.every(({ instead }) => typeof instead === 'string') };
  }
  return ['a mistake has `instead`, unless it is understood by now', observe];
}

function broken(project: Project, path: string): Probe {
  async function observe(): Promise<Observation> {
    const ended = await project.zootrope(`break ${path} --json`);
    const found = jsonOf(ended) as { add: string[] };
    const { expect } = await verdictOn(project, project.read(path) + found.add.join('\n'));
    return { exit: ended.exit, fields: fieldsOf(found), withWhatItAdds: expect };
  }
  return ['break FILE.txt --json', observe];
}
