/** Moves through a lesson or a primer, without knowing its words or the order of its figures. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from 'playwright/test';
import { findBeat } from '../../lessons/kit/story/beat-ids.ts';
import { beatsIn, type BeatText } from '../../lessons/kit/story/markdown.ts';

export function beatsOf(story: string): BeatText[] {
  return beatsIn(readFileSync(new URL(`../../lessons/${story}/story.md`, import.meta.url), 'utf8'));
}

export const button = (within: Page | Locator, name: string): Locator =>
  within.getByRole('button', { name, exact: true });
export const verdictIn = (figure: Locator): Locator => figure.locator('[data-verdict], .result').getByRole('status');
export const sliderIn = (figure: Locator): Locator => figure.locator('.slider').getByRole('slider');
/** A story's card on the home page. */
export const card = (page: Page, story: string): Locator => page.locator(`[data-step="${story}"]`);
export const units = (page: Page): Locator => page.locator('#app figure.unit');
export const unit = (page: Page, id: string): Locator => page.locator(`#app figure#${id}`);
export const nextLink = (page: Page): Locator => page.getByRole('link', { name: /^(Next:|Back to)/ });
/** The buttons that choose a fix or a value, but not the answers to a question. */
export const optionsIn = (figure: Locator): Locator =>
  figure.locator('.rows [role=group]:not([aria-label="Your answer"]) button');

/** @param link may name its figure by a released number, as `two-holders.html#14` does, which outlives any rewriting. */
export function figureAt(page: Page, link: string): Locator {
  const [, story = '', name = ''] = /([\w-]+)\.html[^#]*#([\w-]+)/.exec(link) ?? [];
  return unit(page, findBeat(beatsOf(story), name)!.id);
}

/** Follows a link to a figure, and waits until its run has loaded. */
export async function openFigure(page: Page, link: string): Promise<Locator> {
  await page.goto(link);
  const figure = figureAt(page, link);
  await expect(figure).toBeInViewport();
  await expect(figure.locator('[aria-busy=true], [data-player=loading]')).toHaveCount(0);
  return figure;
}

/** Presses Enter on each “Go on”, until the lesson has ended. */
export async function goToTheEnd(page: Page): Promise<void> {
  const more = page.getByText('The next part appears here');
  await expect(more).toBeAttached();
  while (await more.count()) {
    const last = unit(page, (await units(page).last().getAttribute('id'))!);
    const onward = last.locator('.foot .on');
    await onward.press('Enter');
    // “Skip” keeps the focus, and becomes “Go on”.
    if (await onward.evaluate((button) => button === document.activeElement)) await onward.press('Enter');
    await expect(last.locator('~ :not(.figure-listing)').first()).toBeFocused();
    await expect(more.or(nextLink(page))).toBeAttached();
  }
  await page.locator('#app #end').evaluate((element) => element.scrollIntoView());
  // The page counts the ending when it hears of the scroll, which is in the next frame.
  await page.evaluate(() => new Promise(requestAnimationFrame));
}

/** Opens a lesson with all of it unfolded, including its asides. */
export async function openWhole(page: Page, id: string): Promise<void> {
  await page.goto(`${id}.html`);
  // On a phone, the switch is in a closed menu. It does nothing until the page's script has loaded.
  const unfold = page.getByRole('switch', { name: 'Read it all at once', includeHidden: true }).first();
  await expect(async () => {
    if ((await unfold.getAttribute('aria-checked')) !== 'true') await unfold.dispatchEvent('click');
    await expect(unfold).toHaveAttribute('aria-checked', 'true', { timeout: 200 });
  }).toPass();
  await expect(nextLink(page)).toBeAttached();
  await page.locator('#app details.aside').evaluateAll((all) => all.forEach((each) => each.setAttribute('open', '')));
}

/** Scrolls to each figure, question and exercise in turn. */
export async function inEachUnit(page: Page, visit: (figure: Locator, id: string) => Promise<void>): Promise<void> {
  for (const id of await units(page).evaluateAll((all) => all.map((each) => each.id))) {
    await unit(page, id).evaluate((element) => element.scrollIntoView());
    await visit(unit(page, id), id);
    await expect(unit(page, id).getByRole('alert')).toHaveCount(0);
  }
}

/** Waits until nothing in a figure has been loading or playing for a few frames. */
export function untilAtRest(figure: Locator): Promise<void> {
  return figure.evaluate(async (element) => {
    const moving = ['loading', 'playing', 'reading', 'stepping'].map((state) => `[data-player=${state}]`);
    const busy = ['[aria-busy=true]', '.run .picture:not(:has(*))', ...moving].join();
    for (let quiet = 0; quiet < 3; quiet = element.querySelector(busy) ? 0 : quiet + 1)
      await new Promise(requestAnimationFrame);
  });
}

/**
 * Makes the moves of “Show me”, one at a time, until the figure is done. It needs reduced motion.
 *
 * @param onRest is called at the start, and after every move.
 */
export async function playFigure(figure: Locator, onRest = async (_stop: number) => {}): Promise<void> {
  await untilAtRest(figure);
  // In a lesson that is read all at once, the figure rests on its result.
  await button(figure, 'Try it yourself').evaluateAll(([restart]: HTMLElement[]) => restart?.click());
  const showMe = figure.locator('.foot button', { hasText: 'Show me' });
  // An exercise's “Show me” only fills in the editor.
  const isExercise = (await figure.locator('.exercise').count()) > 0;
  for (let stop = 0; ; stop++) {
    expect(stop, 'a figure comes to an end').toBeLessThan(30);
    await untilAtRest(figure);
    await onRest(stop);
    if (isExercise) return;
    // The button is found and pressed in one step, because it goes as soon as the figure is done.
    const wasPressed = await showMe.evaluateAll(([button]: HTMLElement[]) => {
      button?.click();
      // A press in the figure keeps “Show me” from making the next move by itself.
      button?.closest('figure')!.querySelector<HTMLElement>('.figure')?.click();
      return button !== undefined;
    });
    if (!wasPressed) return;
  }
}
