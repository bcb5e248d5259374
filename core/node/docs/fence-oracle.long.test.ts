/** A fence's picture, caption and written verdict say what is known of its run from the way it was built, and so do `check` and every build. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import fc from 'fast-check';
import MarkdownIt from 'markdown-it';
import { expect, onTestFinished, test, vi } from 'vitest';
import { callZootrope } from '../fixtures/call-zootrope.ts';
import { sampled } from '../../../e2e/suite/sampled.ts';
import { readFence } from '../../embedding/fence/read-spec.ts';
import markdownIt from '../markdown-it.ts';
import remark from '../remark.ts';
import satteri from '../satteri.ts';
import { captionOf, checkFigure } from './check-figure.ts';
import { FenceError } from './fence-figure.ts';
import { fencesIn } from './fences.ts';
import { verdictLine } from './verdict-line.ts';

const lock = 'ana and bo take /lock, work 4.5 s, write the report\nthe report checks tokens';
const payment = 'shop pays the bank, gives up after 2 s, tries 3 times, uses a key';

/** Each has a fault that hits, and an outcome that earns a tick. */
const stories = [
  { lines: [lock, '2 s: pause ana for 20 s'], claim: 'no late write', opposite: 'a late write', miss: 'kill bo' },
  {
    lines: [payment, 'lose a reply to shop'],
    claim: '1 charge',
    opposite: '2 charges',
    miss: 'pause the bank for 1 s',
  },
  {
    lines: ['web calls api, tries 3 times', 'api fails the next call'],
    claim: 'no failed call',
    opposite: 'a failed call',
    miss: 'kill api for 1 s',
  },
];

const fences = fc.record({
  story: fc.constantFrom(...stories),
  truth: fc.constantFrom('true', 'false', 'only fault misses', 'second fault misses'),
  lateS: fc.integer({ min: 60, max: 200 }),
  seed: fc.integer({ min: 1, max: 1_000_000 }),
  caption: fc.constantFrom('', 'caption: A safe design'),
});

function shownOf(text: string) {
  const spec = readFence(text);
  const proof = checkFigure(spec);
  const page = `\`\`\`zootrope\n${text}\n\`\`\`\n`;
  const written = verdictLine(page.split('\n'), fencesIn(page)[0]!, proof)?.due.join('') ?? '';
  const { look, text: banner } = proof.run!.sequence().outcome!;
  const doubts = [captionOf(spec, proof), written, banner].map((words) => /Not (everything is )?tested/.test(words));
  return { hasTick: look === 'safe', isUntested: proof.untested.length > 0, doubts };
}

test('only a true and tested text gets a tick, and every part of an untested one says so', { timeout: 120_000 }, () => {
  const wrong = fc.sample(fences, { numRuns: sampled(1000, 36) }).flatMap((fence) => {
    const { story, truth, lateS, seed, caption } = fence;
    const lines = truth === 'only fault misses' ? story.lines.slice(0, 1) : story.lines;
    const isUntested = truth.endsWith('misses');
    const text = [
      ...['view: messages', `seed: ${seed}`, caption, ...lines],
      isUntested ? `${lateS} s: ${story.miss}` : '',
      `expect ${truth === 'false' ? story.opposite : story.claim}`,
    ].join('\n');
    const due = { hasTick: truth === 'true', isUntested, doubts: [isUntested, isUntested, isUntested] };
    const shown = shownOf(text);
    return JSON.stringify(shown) === JSON.stringify(due) ? [] : { text, shown };
  });
  expect(wrong).toEqual([]);
});

const fenceOf = (text: string, name = 'zootrope'): string => `\`\`\`${name}\n${text}\n\`\`\`\n`;
const elementOf = (inner: string, attributes = ''): string =>
  `<div>\n<zootrope-figure${attributes}>\n${inner}\n</zootrope-figure>\n</div>\n`;

interface Draft {
  isTrue: boolean;
  /** A scenario whose expectation holds, and one whose expectation holds only if `isTrue`. */
  sound: string;
  text: string;
  /** @returns one of these, by the draft's seed. */
  pick: <T>(...choices: T[]) => T;
  /** @returns what `check` makes of a page with this flag. */
  rewritten: (page: string, flag: string) => Promise<string>;
}

/** Each way to put a claim on a page. It makes a page that must pass exactly if `isTrue`. */
const carriers: Record<string, (draft: Draft) => string | Buffer | Promise<string>> = {
  fence: ({ text, pick }) => pick('', '<div>\n', '# Title\n\n') + fenceOf(text),
  element: ({ text, pick }) => elementOf(pick(text, `<pre>\n${text}\n</pre>\n<img src="a.svg">`)),
  'lesson’s element': ({ isTrue, pick }) => {
    const claim = `${pick('expect', 'Expect')} ${isTrue ? '' : 'no '}harm`;
    const inner = pick(
      claim,
      `Needs scripts.\n${claim}`,
      `<img src="a.svg">\n${claim}`,
      `<p>${claim}</p>`,
      `view: stage\n${claim}`,
    );
    return elementOf(inner, ' lesson="two-holders"');
  },
  'uncheckable figure': ({ isTrue, sound, pick }) =>
    isTrue
      ? fenceOf(sound)
      : pick(
          fenceOf(sound, 'zotrope'),
          elementOf(sound, ' seed="{{ seed }}"'),
          elementOf(sound).replaceAll('zootrope-', 'zootrop-'),
          elementOf('', ' lesson="two-holders" expect="no harm"'),
        ),
  'written verdict': async ({ isTrue, sound, pick, rewritten }) => {
    const page = await rewritten(fenceOf(sound), '--write');
    const shape = pick<[RegExp, string]>(
      [/$^/, ''],
      [/True\./, '**$&**'],
      [/(?<=> True\. \w+) /, '\n> '],
      [/\n> /, '\n$&'],
    );
    const lie = pick<[RegExp, string]>(
      [/(?<=> True\. ).*/, 'The opposite happens.'],
      [/\.\s*$/, ', and all is lost.\n'],
      [/\s*$/, '\n> All is lost.\n'],
      [/\s*$/, '\nAll is lost.\n'],
      [/> True/, '> Not true'],
    );
    return (isTrue ? page : page.replace(...lie)).replace(...shape);
  },
  picture: async ({ isTrue, sound, pick, rewritten }) => {
    const page = await rewritten(fenceOf(sound), '--draw');
    return isTrue ? page : pick(page.replace('\n', '\ncaption: Edited\n'), page.replace('page-1', 'gone'));
  },
  'older encoding': ({ isTrue, sound, pick }) => {
    const design = `const db = store('Database', { name: 'René' });\nat(0, participant('App'), () => db.set('name', 'René'));\nclaim('Kept.', () => db.name === 'René');`;
    const figure = pick(
      fenceOf(`# René\n${sound}`),
      fenceOf(design, 'js zootrope'),
      elementOf(sound, ' caption="René"'),
    );
    return Buffer.from(figure, isTrue ? 'utf8' : 'latin1');
  },
  'lucky seed': ({ isTrue }) =>
    fenceOf(`web calls api, tries 2 times\napi fails 50 % of calls\nexpect ${isTrue ? 'a' : 'no failed'} call`),
};

/** The tree that a tool would give has no fence here, so only the check of the page's text can stop those two. */
const builds: Record<string, (source: string, path: string) => unknown> = {
  markdownIt: (source, path) => new MarkdownIt({ html: true }).use(markdownIt).render(source, { path }),
  remark: (value, path) => remark()({ type: 'root', children: [] }, { path, value }),
  satteri: (source, path) => satteri().html({ type: 'html' }, { source, fileURL: pathToFileURL(path) }),
};

function passes(build: () => unknown): boolean {
  try {
    build();
    return true;
  } catch (error) {
    if (error instanceof FenceError) return false;
    throw error;
  }
}

const drafts = fc.record({
  story: fc.constantFrom(...stories),
  choices: fc.array(fc.nat(), { minLength: 4, maxLength: 4 }),
  nodeEnv: fc.constantFrom('development', 'production'),
  extension: fc.constantFrom('astro', 'mdoc', 'jsx', 'vue', 'njk', 'txt', 'qmd', 'ts'),
});

test.for(Object.keys(carriers))(
  '%s: a page passes `check` and every build exactly if it is true',
  { timeout: 600_000 },
  async (carrier) => {
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('CI', '');
    for (const [at, { story, choices, nodeEnv, extension }] of fc
      .sample(drafts, { numRuns: sampled(40, 4) })
      .entries()) {
      const folder = mkdtempSync(join(tmpdir(), 'zootrope-oracle-'));
      onTestFinished(() => rmSync(folder, { recursive: true }));
      vi.stubEnv('NODE_ENV', nodeEnv);
      const [path, isTrue] = [join(folder, 'page.md'), at % 4 === 0];
      const scenario = (claim: string) => [...story.lines, `expect ${claim}`].join('\n');
      const page = await carriers[carrier]!({
        isTrue,
        sound: scenario(story.claim),
        text: scenario(isTrue ? story.claim : story.opposite),
        pick: (...options) => options[choices.pop()! % options.length]!,
        async rewritten(text, flag) {
          writeFileSync(path, text);
          await callZootrope('check', path, flag);
          return readFileSync(path, 'utf8');
        },
      });
      writeFileSync(path, page);
      const source = readFileSync(path, 'utf8');
      const found = Object.entries(builds).map(([name, build]) => [name, passes(() => build(source, path))]);
      const checkFolder = async () => (await callZootrope('check', folder, '--allow-empty')).exit === 0;
      found.push(['check', await checkFolder()]);
      // No build reads a file of another kind, but `check` must find it beside a true page.
      writeFileSync(join(folder, `other.${extension}`), page);
      writeFileSync(path, '# Nothing here');
      found.push([extension, await checkFolder()]);
      expect(found, source).toEqual(found.map(([name]) => [name, isTrue]));
    }
  },
);
