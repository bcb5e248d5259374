/** A copied link opens its moment for somebody else, from every kind of figure and in every state. */
import { type Browser, expect, type Locator, test } from 'playwright/test';
import { button, openFigure, optionsIn, playFigure, sliderIn, untilAtRest } from './column-page.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, permissions: ['clipboard-read', 'clipboard-write'] });

type Move = (figure: Locator) => Promise<unknown>;

const step: Move = (figure) => button(figure, 'Step').last().click();
const stepBack: Move = (figure) => button(figure, 'Step back').last().click();
const answer: Move = (figure) => figure.locator('[aria-label="Your answer"] button, .choices button').first().click();
const choose: Move = (figure) => optionsIn(figure).last().click();
const slide: Move = (figure) => sliderIn(figure).press('End');
const press =
  (name: string): Move =>
  (figure) =>
    figure.getByRole('button', { name }).first().click();

/** The run may stop by itself first, so the pause is pressed from within the page, if it is still there. */
const pause: Move = async (figure) => {
  await figure
    .getByRole('button', { name: /^(Play|Replay)$/ })
    .last()
    .click();
  await figure.evaluate(async (element) => {
    for (let frame = 0; frame < 5; frame++) await new Promise(requestAnimationFrame);
    element.querySelector<HTMLElement>('[aria-label=Pause]')?.click();
  });
};

/** For each kind: a figure, and the moves that only it has. */
const kinds: Record<string, [link: string, ...Move[]]> = {
  'a run to watch': ['build-a-lock.html#line'],
  'a question': ['lease.html#guess', answer],
  'a press': ['lease.html#renewal', choose],
  'a switch': ['lease.html#freeze', press('Freeze'), press('Wake')],
  'a slider': ['lease.html#length', slide],
  'a choice of values': ['kazoo-retry.html#pool', choose],
  'a choice of fixes': ['lease.html#fixes', choose, slide],
  'a primer': ['how-sessions-work.html#countdown', press('Freeze')],
  'a primer’s question': ['how-locks-work.html#two-workers', answer],
};

/** The instant of each run, the description of its picture, and the sliders that have made it. */
function shownBy(figure: Locator): Promise<{ atMs: number[]; rest: string[] }> {
  return figure.evaluate((element) => {
    const all = <Found extends HTMLElement>(selector: string) => [...element.querySelectorAll<Found>(selector)];
    return {
      atMs: all('[data-at-ms]').map(({ dataset }) => Number(dataset['atMs'])),
      rest: [
        ...all('.run-stage > svg').map(({ ariaLabel }) => ariaLabel!),
        ...all<HTMLInputElement>(':is(.slider, .handle) input').map(({ value }) => value),
        ...all('.reply, .notes h3').map(({ textContent }) => textContent),
      ],
    };
  });
}

/** A link's cursor may be off by a millisecond on screen, which a fast run turns into several of its own. */
const slackMs = 10;

/** Makes each move in turn, and then opens the figure's link in a new profile. */
async function expectLinks(browser: Browser, figure: Locator, ...moves: Move[]): Promise<void> {
  for (const move of moves) {
    await untilAtRest(figure);
    await move(figure);
    await untilAtRest(figure);
    await button(figure, 'Copy link').click();
    await expect(figure.getByText('Link copied')).toBeVisible();
    const link = await figure.evaluate(() => navigator.clipboard.readText());
    const sent = await shownBy(figure);
    expect(sent.rest, link).not.toEqual([]);
    // A link that named no moment would start to play here.
    const profile = await browser.newContext({ reducedMotion: 'no-preference' });
    const opened = await openFigure(await profile.newPage(), link);
    await untilAtRest(opened);
    const atMs = sent.atMs.map((each) => expect.closeTo(each, -Math.log10(2 * slackMs)));
    await expect.poll(() => shownBy(opened), link).toEqual({ ...sent, atMs });
    await profile.close();
  }
}

const inOne =
  (...moves: Move[]): Move =>
  async (figure) => {
    for (const move of moves) {
      await move(figure);
      await untilAtRest(figure);
    }
  };
const leaveAlone = inOne();

test(
  'a link opens an answered question, and a primer that was only stepped',
  { tag: '@ci' },
  async ({ page, browser }) => {
    await expectLinks(browser, await openFigure(page, 'lease.html#guess'), inOne(answer, stepBack));
    await expectLinks(browser, await openFigure(page, 'how-sessions-work.html#countdown'), step);
  },
);

for (const [kind, [link, ...moves]] of Object.entries(kinds)) {
  test(`a link opens ${kind} that is untouched, or only stepped`, async ({ page, browser }) => {
    await expectLinks(browser, await openFigure(page, link), leaveAlone, stepBack, step);
  });

  test(`a link opens ${kind} that is only paused, then tried, and then finished`, async ({ page, browser }) => {
    await expectLinks(browser, await openFigure(page, link), pause, ...moves, (figure) => playFigure(figure), stepBack);
  });
}

test('a link opens an ending: untouched, stepped, paused, dragged and recorded', async ({ page, browser }) => {
  const drag: Move = (figure) => figure.locator('.handle').getByRole('slider').press('Home');
  const moves = [inOne(press('Replay and adjust'), stepBack), pause, drag, inOne(press('real ZooKeeper'), stepBack)];
  await expectLinks(browser, await openFigure(page, 'two-holders.html#end'), leaveAlone, ...moves);
});

test('a link opens a new case with the line that was pressed, and with its answer', async ({ page, browser }) => {
  const firstLine: Move = (figure) => figure.locator('button.line').first().click();
  await expectLinks(browser, await openFigure(page, 'lease.html#spot-it'), firstLine, press('Show me'));
});
