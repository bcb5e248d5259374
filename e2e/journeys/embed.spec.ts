import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test, type Page } from 'playwright/test';
import { isMoving } from './is-moving.ts';
import { servePage } from '../servers/serve-page.ts';
import { beyond, pictured, shareFigure } from './share-figure.ts';
import { violations } from './violations.ts';

const bare = readFileSync(join(import.meta.dirname, '../fixtures/bare.html'), 'utf8').replace(
  '</head>',
  '<link rel="icon" href="/icon.svg" /></head>',
);
const embed = join(import.meta.dirname, '../../dist/site/embed');
const module = '<script type="module" src="/embed/zootrope-figure.js"></script>';

/** Serves a page of somebody else's, with a copy of the folder `embed/`, and opens it. */
async function open(page: Page, body: string, { policy = '', head = '' } = {}) {
  const names = readdirSync(embed).filter((name) => name.endsWith('.js'));
  const copies = names.map((name) => [`/embed/${name}`, readFileSync(join(embed, name), 'utf8')]);
  const html = bare.replace('<!-- figure -->', () => body).replace('</head>', () => `${head}</head>`);
  const files = { '/': html, '/icon.svg': '', '/dark.css': dark, '/slides.js': slides, ...Object.fromEntries(copies) };
  const site = await servePage(files as Record<string, string>, policy);
  const trouble = beyond(page, site.origin);
  const loaded: string[] = [];
  page.on('request', (request) => loaded.push(new URL(request.url()).pathname));
  await page.goto(`${site.origin}/`);
  return { trouble, loaded, close: () => site.close() };
}

const dark = ':root { color-scheme: dark; font-family: Inter, sans-serif; color: #dfdfd6; background: #1b1b1f; }';
/** As reveal.js does. */
const slides = `document.addEventListener('keydown', ({ key }) => (document.title += ' ' + key));`;

test(
  'the test in docs/embed/element.md passes, from a beat that only the lesson’s page shows',
  { tag: '@ci' },
  async ({ page }) => {
    const site = await open(page, `${module}<zootrope-figure lesson="two-holders" beat="14"></zootrope-figure>`);
    const figure = page.locator('zootrope-figure[lesson="two-holders"]');
    const next = figure.getByRole('button', { name: 'Next' });
    await next.waitFor();
    await figure.evaluate((element: HTMLElement) =>
      element.addEventListener('zootrope-rest', ({ detail }) => (element.dataset['beat'] = String(detail.beat))),
    );
    await next.click();
    await expect(figure).toHaveAttribute('data-beat', /^\d+$/);
    site.close();
  },
);

test('a figure is driven and read by its roles, names and events', { tag: ['@ci', '@engines'] }, async ({ page }) => {
  const site = await open(page, `${module}<zootrope-figure lesson="two-holders" beat="3"></zootrope-figure>`);
  const figure = page.getByRole('figure', { name: 'Two holders' });
  await expect(figure.getByText('Both think they hold it.')).toBeVisible();
  const rests = page.evaluate(
    () =>
      new Promise<string>((resolve) =>
        document.addEventListener('zootrope-rest', (event) =>
          resolve(JSON.stringify((event as unknown as CustomEvent).detail)),
        ),
      ),
  );
  await figure.getByRole('button', { name: 'Next' }).click();
  expect(JSON.parse(await rests)).toMatchObject({ beat: 11, text: 'Ana wakes up, and runs her next line.' });
  await expect(figure.getByText('Ana wakes up, and runs her next line.')).toBeVisible();
  await expect(figure.getByRole('img', { name: /late write/ })).toBeVisible();
  await figure.getByRole('button', { name: 'Back' }).click();
  await expect(figure.getByRole('img', { name: /late write/ })).toBeHidden();
  expect(await violations(page)).toEqual([]);
  expect(site.trouble).toEqual([]);
  site.close();
});

test(
  'the code that the site gives works under the strictest policy, beside a second copy of the script',
  { tag: '@engines' },
  async ({ page, context }) => {
    const { snippet } = await shareFigure(page);
    const host = await context.newPage();
    const twice = `${module}<script src="/embed/zootrope-figure.js?2"></script>`;
    const head = '<link rel="stylesheet" href="/dark.css">';
    const site = await open(host, twice + pictured(snippet), { policy: "default-src 'self'", head });
    const said = host.getByRole('figure', { name: 'Two holders' }).getByText('Bo: holds the lock');
    await expect(said).toBeVisible();
    const { fontFamily, color } = await said.evaluate((element) => {
      const { fontFamily, color } = getComputedStyle(element);
      return { fontFamily, color };
    });
    expect(fontFamily).toContain('Inter');
    expect(color).toBe('rgb(233, 230, 223)');
    expect(site.trouble).toEqual([]);
    site.close();
  },
);

test('primers run live under the strictest policy, each by itself', async ({ page, context }) => {
  const { snippet } = await shareFigure(page, '#/how-breakers-work/recover');
  const host = await context.newPage();
  const others = ['', 'beat="lien"'].map(
    (beat) => `<zootrope-figure lesson="how-locks-work" ${beat}></zootrope-figure>`,
  );
  const options = { policy: "default-src 'self'", head: '<script src="/slides.js"></script>' };
  const site = await open(host, module + pictured(snippet) + others.join(''), options);
  const [one, whole] = [host.locator('[beat=recover]'), host.getByRole('group', { name: 'How locks work' })];
  const stage = one.getByRole('figure').getByRole('img', { name: 'Your app' });
  await expect(host.getByText('has no beat "lien"; did you mean "line"?')).toBeVisible();
  await expect(stage).toContainText('closed');
  await expect(one).toHaveCSS('height', `${await one.locator('> svg').getAttribute('height')}px`);
  expect(await isMoving(stage)).toBe(false);

  await one.getByRole('button', { name: 'Down' }).press('Enter');
  await expect(stage).toContainText('open');
  expect(await host.title()).not.toContain('Enter');
  await expect(whole.getByRole('figure')).toHaveAttribute('data-clock', 'waiting');
  await whole.getByRole('button', { name: 'Next' }).click();
  await expect(whole).toContainText(/2 of \d/);
  await expect(stage).not.toBeInViewport();
  await host.getByText('has no beat').evaluate((note) => note.scrollIntoView());
  await expect.poll(() => isMoving(stage)).toBe(false);
  await expect(one.getByRole('figure')).toHaveAttribute('data-clock', 'running');
  expect(site.trouble).toEqual([]);
  site.close();

  // That policy would block axe.
  const lenient = await open(host, module + pictured(snippet));
  await expect(stage).toBeVisible();
  expect(await violations(host)).toEqual([]);
  lenient.close();
});

test('nothing moves when the figure takes the place of its picture, which stays where there is none', async ({
  page,
  context,
}) => {
  const { snippet } = await shareFigure(page);
  const host = await context.newPage();
  const after = '<p id="after">What comes after.</p>';
  const without = await open(host, pictured(snippet) + after);
  await expect(host.getByRole('img', { name: 'Two holders: The code as it is' })).toBeVisible();
  const placeOf = () => host.locator('#after').evaluate((element) => element.getBoundingClientRect().top);
  const before = await placeOf();
  without.close();
  const site = await open(host, module + pictured(snippet) + after);
  await expect(host.getByRole('figure')).toBeVisible();
  expect(await placeOf()).toBe(before);
  site.close();
  const wrong = await open(host, module + pictured(snippet).replace('lesson=', 'variant="rotten" lesson='));
  await expect(host.getByText('has no variant "rotten"')).toBeVisible();
  await expect(host.getByRole('img', { name: 'Two holders: The code as it is' })).toBeVisible();
  wrong.close();
});

test('a snippet from before still shows its run', async ({ page }) => {
  const old = `<zootrope-figure lesson="two-holders" variant="as-written" seed="7" at="16000"
    knobs="sessionTimeoutMs=10000 silentFromMs=2000 silenceMs=20000 workMs=4500 latencyMs=10" moving></zootrope-figure>
  <zootrope-figure lesson="two-holders" variant="corrected" seed="8" at="26000" do="pause:bo@3000-4000"></zootrope-figure>`;
  const site = await open(page, module + old);
  await expect(page.getByRole('figure', { name: 'Two holders', exact: true })).toBeVisible();
  await expect(page.getByRole('figure', { name: 'Two holders: Refuse writes from old holders' })).toBeVisible();
  expect(site.trouble).toEqual([]);
  site.close();
});

test(
  'a classic script does as well, and the simulator comes when the reader takes part',
  { tag: '@engines' },
  async ({ page }) => {
    const classic = '<script src="/embed/zootrope-figure.js"></script>';
    const site = await open(page, `${classic}<zootrope-figure lesson="two-holders" beat="5"></zootrope-figure>`);
    const slider = page.getByRole('slider', { name: 'Ana is frozen for' });
    await expect(slider).toHaveValue('20000');
    const embedded = () => site.loaded.filter((path) => path.startsWith('/embed/'));
    expect(embedded()).toEqual(['/embed/zootrope-figure.js', '/embed/two-holders.js']);
    await slider.fill('5000');
    await expect(page.getByRole('figure').getByText(/5\ss: Bo waits longer/)).toBeVisible();
    expect(embedded()).toContain('/embed/two-holders-live.js');
    expect(site.trouble).toEqual([]);
    site.close();
  },
);

test('keys pressed in a figure turn the figure, not the slides around it', async ({ page }) => {
  const body = `<script src="/slides.js"></script>${module}<zootrope-figure lesson="two-holders" beat="3"></zootrope-figure>`;
  const site = await open(page, body);
  const title = await page.title();
  await page.getByRole('button', { name: 'Back' }).press('ArrowLeft');
  await expect(page.getByRole('figure').getByText('gives up on Ana')).toBeVisible();
  for (const key of ['ArrowDown', 'Space', 'f', 'Escape']) await page.keyboard.press(key);
  expect(await page.title()).toBe(title);
  site.close();
});

test('a figure fits whatever room it gets', { tag: '@engines' }, async ({ page }) => {
  const site = await open(page, `${module}<zootrope-figure lesson="two-holders" beat="5"></zootrope-figure>`);
  const picture = page.getByRole('figure').getByRole('img');
  for (const width of [280, 320, 326, 520, 560, 646, 655, 661, 662, 1200]) {
    await page.setViewportSize({ width: width + 16, height: 700 });
    // It is drawn for this width, neither scaled nor cut off.
    await expect(picture).toHaveAttribute('viewBox', new RegExp(`^0 0 ${width} [23]\\d\\d$`));
    const beyondEdge = await page.locator('zootrope-figure').evaluate((element) => {
      const { right } = element.getBoundingClientRect();
      const parts = [...element.shadowRoot!.querySelectorAll('button, a, input, text, rect')];
      // Firefox counts the halo round a word, which has the colour of the ground, as a part of its box, and rounds that up.
      const haloOf = (part: Element) => (part.matches('[data-look~=halo]') ? 3 : 0);
      return parts
        .filter((part) => part.getBoundingClientRect().right - haloOf(part) > right + 2)
        .map((part) => part.outerHTML);
    });
    expect(beyondEdge).toEqual([]);
  }
  site.close();
});

test('a figure that was never scrolled to is there in print', async ({ page }) => {
  const far = '<div style="height: 9000px"></div><zootrope-figure lesson="two-holders" beat="4"></zootrope-figure>';
  const site = await open(page, module + far);
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('img', { name: /late write/ })).toBeVisible();
  await expect(page.getByRole('button', { name: 'Next' })).toBeHidden();
  site.close();
});

test('a figure can become another, and code is no link', async ({ page }) => {
  const body = `${module}<zootrope-figure lesson="two-folders" href="javascript:alert(1)"></zootrope-figure>`;
  const site = await open(page, body);
  await expect(page.getByText('there is no lesson "two-folders"; did you mean "two-holders"?')).toBeVisible();
  const element = page.locator('zootrope-figure');
  await element.evaluate((figure) => figure.setAttribute('lesson', 'two-holders'));
  await expect(page.getByRole('figure', { name: 'Two holders' })).toBeVisible();
  await expect(page.getByRole('link')).toHaveCount(0);
  await element.evaluate((figure) => figure.setAttribute('href', '/lessons'));
  await expect(page.getByRole('link', { name: 'Open the lesson' })).toBeVisible();
  site.close();
});

test('a text in the element is a run, and a mistake in it is a sentence', { tag: '@ci' }, async ({ page }) => {
  const text = `# Ours
    ana and bo take /report-lock, work 4.5 s, write the report
    2 s: pause ana for 20 s
    expect a late write`;
  const classic = '<script src="/embed/zootrope-figure.js"></script>';
  const site = await open(page, `${classic}<zootrope-figure caption="March"><pre>${text}</pre></zootrope-figure>`);
  const figure = page.getByRole('figure', { name: 'March' });
  await expect(figure.getByText('Ana writes the report over Bo’s, at 22 s.', { exact: true })).toBeVisible();
  await expect(figure.getByText('March')).toBeVisible();
  await figure.getByRole('button', { name: 'Back' }).click();
  await expect(figure.getByText('Ana writes the report over Bo’s, at 22 s.', { exact: true })).toBeHidden();
  await page.locator('zootrope-figure').evaluate((element) => (element.textContent = 'ana grabs /lock'));
  await expect(page.getByText('line 1: “ana grabs /lock” isn’t understood. Try: ana takes /lock')).toBeVisible();
  // … beside the text itself.
  await expect(page.locator('zootrope-figure').getByRole('figure')).toHaveCount(0);
  expect(await violations(page)).toEqual([]);
  expect(site.trouble).toEqual([]);
  site.close();
});

test('who takes part in a lesson has the names of the page', async ({ page }) => {
  const names = 'names="ana=scheduler-a, bo=scheduler-b"';
  const site = await open(page, `${module}<zootrope-figure lesson="two-holders" beat="4" ${names}></zootrope-figure>`);
  const figure = page.getByRole('figure', { name: 'Two holders' });
  await expect(figure.getByText('scheduler-a wrote last')).toBeVisible();
  await expect(figure.getByRole('img', { name: /scheduler-b: holds the lock/ })).toBeVisible();
  await page.locator('zootrope-figure').evaluate((element) => element.setAttribute('names', 'zed=x'));
  await expect(page.getByText('this figure has no participant "Zed"')).toBeVisible();
  expect(site.loaded).not.toContain('/embed/sentences.js');
  site.close();
});

test('the script can be imported where there are no elements', async () => {
  const before = Object.keys(globalThis).length;
  await import(pathToFileURL(join(embed, 'zootrope-figure.js')).href);
  expect(Object.keys(globalThis).length).toBe(before);
});

test(
  'a frame has a title, one figure, and tells how high it is',
  { tag: ['@ci', '@engines'] },
  async ({ page, baseURL }) => {
    const run = '?embed#/two-holders/as-written?v=1&seed=7&at=16000';
    const frame = `<iframe title="Two holders" src="${baseURL}${run}"></iframe>`;
    const told = `<script>addEventListener('message', ({ data }) => {
    if (data.type === 'zootrope:size') document.querySelector('iframe').height = data.height;
  })</script>`;
    const site = await open(page, told + frame);
    await expect(page.frameLocator('iframe').getByRole('figure', { name: 'Two holders' })).toBeVisible();
    await expect.poll(() => page.locator('iframe').evaluate((element) => element.clientHeight)).toBeGreaterThan(420);
    site.close();
    await page.goto(run);
    await expect(page).toHaveTitle('Two holders: The code as it is · Zootrope');
    await expect(page.getByRole('figure')).toBeVisible();
    expect(await violations(page)).toEqual([]);
  },
);

test('a misspelt knob is refused in a line that takes no more room than it needs', async ({ page }) => {
  const head = '<style>zootrope-figure { display: block; height: 440px }</style>';
  const body = '<zootrope-figure lesson="two-holders" knobs="sessionTimeout=6000">Needs a server.</zootrope-figure>';
  const site = await open(page, module + body, { head });
  const element = page.locator('zootrope-figure');
  await expect(page.getByText('has no knob "sessionTimeout"; did you mean "sessionTimeoutMs"?')).toBeVisible();
  expect((await element.boundingBox())?.height).toBeLessThan(100);
  await element.evaluate((figure) => figure.setAttribute('knobs', 'sessionTimeoutMs=6000 silenceMs=12000'));
  await expect(page.getByRole('figure')).toBeVisible();
  expect((await element.boundingBox())?.height).toBe(440);
  site.close();
});

test('a text’s figure grows for the row of a session that goes silent', async ({ page }) => {
  const element = (fault: string) => `<zootrope-figure>ana and bo take /lock, work 5 s. ${fault}</zootrope-figure>`;
  const site = await open(page, module + element('') + element('2 s: kill ana'));
  await expect(page.getByRole('figure')).toHaveCount(2);
  const heights = () => page.locator('zootrope-figure').evaluateAll((all) => all.map((each) => each.clientHeight));
  await expect.poll(heights).toEqual([440, 496]);
  site.close();
});

test('the words of the page stand above the figure where it begins', async ({ page }) => {
  const body = '<zootrope-figure lesson="two-holders" beat="4" words="Our <b> outage."></zootrope-figure>';
  const site = await open(page, module + body);
  await expect(page.getByText('Our <b> outage.')).toBeVisible();
  await page.getByRole('button', { name: 'Back' }).click();
  await expect(page.getByText('Ana wakes up, and runs her next line.')).toBeVisible();
  site.close();
});

test('a page that is opened as a file says that it needs a web server', async ({ page }, info) => {
  const file = info.outputPath('page.html');
  const script = pathToFileURL(join(embed, 'zootrope-figure.js')).href;
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, `<script src="${script}"></script><zootrope-figure lesson="lease"></zootrope-figure>`);
  await page.goto(pathToFileURL(file).href);
  await expect(page.getByText('its figures need a web server')).toBeVisible();
});

for (const [hash, way] of [
  ['#/playground/locks?at=3000', 'Copy the code for your page'],
  ['#/two-holders/as-written?at=12000', 'Copy the code for its messages'],
] as const)
  test(`“${way}” at ${hash} gives a frame that can be stepped through`, async ({ page, context }) => {
    const { snippet } = await shareFigure(page, hash, way);
    const host = await context.newPage();
    const site = await open(host, snippet);
    const figure = host.frameLocator('iframe').getByRole('figure');
    await expect(figure.locator('svg').first()).toBeVisible();
    const link = figure.getByRole('link', { name: 'Explore this run' });
    const before = await link.getAttribute('href');
    await figure.getByRole('button', { name: 'Next' }).click();
    await expect(link).not.toHaveAttribute('href', before!);
    await host.goto((await host.locator('iframe').getAttribute('src'))!);
    await expect(host.locator('svg').first()).toBeVisible();
    expect(await violations(host)).toEqual([]);
    site.close();
  });

test('a figure follows the colours of its page as they change', { tag: '@engines' }, async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  const body =
    '<zootrope-figure lesson="two-holders" caption="Ours"></zootrope-figure><zootrope-figure></zootrope-figure>';
  const site = await open(page, module + body);
  const [light, dark] = ['rgb(251, 250, 246)', 'rgb(20, 22, 26)'];
  const figure = page.getByRole('figure');
  for (const [style, ground] of [
    ['background: #2e303e; color: #e9ebfc', dark],
    ['color-scheme: light dark; background: #fff; color: #222', light],
    ['color-scheme: light; background: linear-gradient(#000, #224); color: oklch(0.9 0 0 / 0.8)', dark],
    ['background: #000; color: #fff; --zootrope-ground: #fbfaf6', light],
    ['background: #000; color: #fff', dark],
  ] as const) {
    await page.locator('body').evaluate((element, css) => (element.style.cssText = css), style);
    await expect(figure).toHaveCSS('background-color', ground);
    await expect(page.getByText('nothing to draw')).toHaveCSS('background-color', ground);
    const ink = ground === dark ? 'rgb(233, 230, 223)' : 'rgb(29, 31, 35)';
    await expect(figure.getByRole('button', { name: 'Next' })).toHaveCSS('color', ink);
  }
  expect(await violations(page)).toEqual([]);
  await page.locator('body').evaluate((element) => {
    element.innerHTML = '<zootrope-figure lesson="two-holders" style="color-scheme: light"></zootrope-figure>';
  });
  await expect(figure).toHaveCSS('background-color', light);
  await page.locator('zootrope-figure').evaluate((element) => (element.style.colorScheme = 'dark'));
  await expect(figure).toHaveCSS('background-color', dark);
  site.close();
});

test('on a phone, notes don’t widen the page, and a paragraph keeps clear of the buttons', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 700 });
  const long = 'x'.repeat(200);
  const body = `<zootrope-figure lesson="two-holders"></zootrope-figure><p>After.</p>
    <zootrope-figure lesson="${long}"></zootrope-figure><zootrope-figure><pre>${long}</pre></zootrope-figure>`;
  const site = await open(page, module + body, { head: '<style>* { margin: 0; padding: 0 }</style>' });
  await expect(page.getByText('zootrope-figure: ')).toHaveCount(2);
  const button = (await page.getByRole('button', { name: 'Next' }).boundingBox())!;
  expect((await page.getByText('After.').boundingBox())!.y - button.y - button.height).toBeGreaterThanOrEqual(16);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
  site.close();
});

test('an element takes a fence’s views, as attributes or lines, under the strictest policy', async ({ page }) => {
  const body = `<zootrope-figure lesson="two-holders" view="stage" at="12s">Needs a web server.</zootrope-figure>
    <zootrope-figure>view: messages\nana takes /lock, works 1 s</zootrope-figure>
    <zootrope-figure lesson="how-breakers-work" beat="recover">view: statechart</zootrope-figure>`;
  const site = await open(page, module + body, { policy: "default-src 'self'" });
  const [stage, text, primer] = await page.locator('zootrope-figure').all();
  await expect(stage!.locator('[aria-live]')).toContainText('session expires');
  await stage!.evaluate((element: HTMLElement) =>
    element.addEventListener('zootrope-rest', ({ detail }) => (element.dataset['at'] = String(detail.atMs))),
  );
  await stage!.getByRole('button', { name: 'Next' }).click();
  await expect(stage!.getByRole('img')).toContainText('Bo is notified');
  await expect(stage!).toHaveAttribute('data-at', /^120\d\d/);
  await page.keyboard.press('Home');
  await expect(stage!.getByRole('button', { name: 'Back' })).toBeDisabled();
  await expect(text!.getByRole('img')).toContainText('acquire /lock');
  await expect(primer!.getByRole('img')).toContainText('breaker machine');
  await text!.evaluate((element) => element.setAttribute('view', 'stag'));
  await expect(text!).toContainText('there is no view "stag"; did you mean "stage"?');
  expect(site.trouble).toEqual([]);
  site.close();
});
