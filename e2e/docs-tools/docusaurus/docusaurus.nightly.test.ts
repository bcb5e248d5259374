import { describe, expect, test } from 'vitest';
import { findHeadlessChromium } from '../../servers/find-browsers.ts';
import { needs } from '../../suite/needs.ts';
import { designFile, testCache, testDevServer } from '../named-files.ts';
import { expectSteppable, figureOf, testSite, type Placement } from '../test-site.ts';

const on = (page: string, ...captions: string[]) => captions.map((caption) => ({ caption, page }));
const design = designFile('docs', '/docs/files/');
const builtPage = 'build/docs/files/index.html';
/** The development server renders in the browser, so a figure's markup is in its page's script, whose name hashes the page's path. */
const devScript = '/content---docs-files-854-bb8.js';

const placements: Placement[] = [
  design,
  ...on('/docs/commonmark/', 'In CommonMark', 'In a list', 'In a quotation'),
  ...on('/docs/mdx/', 'In MDX with --force and {braces}', 'With a title and marked lines', 'In an admonition'),
  { caption: 'In details', page: '/docs/mdx/', reveal: (page) => page.getByText('More', { exact: true }).click() },
  { caption: 'In a tab', page: '/docs/mdx/', reveal: (page) => page.getByRole('tab', { name: 'Figure' }).click() },
  ...on('/docs/mdx/', 'In CodeBlock', 'In a partial', 'In a partial of another plugin', 'In mdx-code-block'),
  ...on('/blog/outage/', 'In a blog post'),
  ...on('/page/', 'In a page'),
];

describe('with Rspack', () => {
  const build = 'docusaurus build --no-minify';
  const site = testSite({ folder: import.meta.dirname, build, output: 'build', placements, sample: 2 });

  test('a figure steps after client-side navigation', needs(findHeadlessChromium()), async () => {
    const page = await site.open('/');
    await page.locator('html[data-has-hydrated=true]').waitFor();
    await page.evaluate('window.isSameDocument = true');
    await page.getByRole('link', { name: 'The docs' }).click();
    await expectSteppable(figureOf(page, 'In an admonition'), 'the figure');
    expect(await page.evaluate('window.isSameDocument')).toBe(true);
  });

  test('a fence in a file that Docusaurus compiles without the plugin stops the build', async () => {
    const files = {
      'docs/readme.mdx': "import Readme from '@site/README.md';\n\n<Readme />\n",
      'README.md': '# Shop\n\n~~~zootrope\nweb calls api\n~~~\n',
    };
    const { status, output } = await site.project.withFiles(files, () => site.project.run(build));
    expect(status, output).toBe(1);
    expect(output).toContain('README.md:3: ? Not tested. This fence is not drawn');
  });
  testCache(site, { build, folder: 'docs', builtPage });
  testDevServer(site, 'docs', 'docusaurus start --no-open', devScript);
});

describe('with webpack', () => {
  const build = 'BUNDLER=webpack docusaurus build --no-minify';
  const site = testSite({ folder: import.meta.dirname, build, output: 'build', placements: [design], sample: 0 });
  testCache(site, { build, folder: 'docs', builtPage });
  testDevServer(site, 'docs', 'BUNDLER=webpack docusaurus start --no-open', devScript);
});
