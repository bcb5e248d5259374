/** Plays every figure, and checks that no control moves when a result arrives. `-g ID` picks one story. */
import { expect, type Locator, test } from 'playwright/test';
import { inEachUnit, openWhole, optionsIn, playFigure, untilAtRest } from './column-page.ts';
import { useOurFonts } from './page.ts';
import { storiesOn } from './stories-on-screens.ts';

const screens = { laptop: { width: 1280, height: 800 }, phone: { width: 390, height: 740 } };

/** What can't be pressed, and a term, which is part of running text. */
const notControls = '.unseen, [aria-disabled=true], .term';

type Edge = 'x' | 'y' | 'top' | 'left' | 'right';
type Place = Record<Edge, number> & { listing: string };

/** @returns a function that names the controls that have moved since its last call. One that comes or goes hasn't moved. */
async function watchControls(within: Locator): Promise<() => Promise<string[]>> {
  const places = await within.evaluateHandle((root) => ({ root, known: new Map<Element, Place>() }));
  return () =>
    places.evaluate(async ({ root, known }, exempt) => {
      // A figure is laid out in the frame after its words have changed.
      for (let frames = 0; frames < 3; frames++) await new Promise(requestAnimationFrame);
      const before = new Map(known);
      known.clear();
      return [...root.querySelectorAll('a, button, input, [role=slider]')].flatMap((control) => {
        if (!control.checkVisibility({ visibilityProperty: true }) || control.closest(exempt)) return [];
        const { left, right, y, width, height } = control.getBoundingClientRect();
        const top = y - root.getBoundingClientRect().y;
        // Another fix has other code, and the buttons of that listing are new.
        const listing = [...(control.closest('.code-panel')?.querySelectorAll('code') ?? [])]
          .map((line) => line.textContent)
          .join();
        const now = { x: left + width / 2, y: top + height / 2, top, left, right, listing };
        const was = before.get(control);
        known.set(control, now);
        if (was?.listing !== listing) return [];
        // A handle moves sideways with its value, and a button whose label changes keeps an edge or its middle.
        const shift = (...edges: Edge[]) => Math.min(...edges.map((edge) => Math.abs(now[edge] - was[edge])));
        const distance = control.role === 'slider' ? shift('top') : Math.max(shift('y'), shift('x', 'left', 'right'));
        const name = control.ariaLabel ?? control.textContent.trim().slice(0, 30);
        return distance > 1 ? `“${name}” moves by ${Math.round(distance)} px` : [];
      });
    }, notControls);
}

async function movesInFigure(figure: Locator): Promise<string[]> {
  const moved = await watchControls(figure);
  const moves: string[] = [];
  await playFigure(figure, async () => void moves.push(...(await moved())));
  for (const option of await optionsIn(figure).all()) {
    await option.dispatchEvent('click');
    await untilAtRest(figure);
    moves.push(...(await moved()));
  }
  return [...new Set(moves)];
}

test.use({ reducedMotion: 'reduce' });

for (const { id, name, viewport } of storiesOn(screens))
  test(`on a ${name}, no control of a figure of ${id} moves when a result arrives`, async ({ page }) => {
    const moves: string[] = [];
    await page.setViewportSize(viewport);
    await openWhole(page, id);
    await useOurFonts(page);
    await inEachUnit(page, async (figure, beat) => {
      // The answer to a new case opens its code on purpose.
      if ((await figure.locator('> .figure').count()) > 0)
        moves.push(...(await movesInFigure(figure)).map((move) => `${id}#${beat}: ${move}`));
    });
    expect(moves).toEqual([]);
  });

test('the check finds a control that a result pushes down, and passes one whose label changes', async ({ page }) => {
  await page.setContent('<!doctype html><button id="above">Play</button><p></p><button>Go on</button>');
  const moved = await watchControls(page.locator('html'));
  await moved();
  await page.evaluate(() => {
    document.querySelector('#above').textContent = 'Play it again';
    document.querySelector('p').style.height = '30px';
  });
  expect(await moved()).toEqual([expect.stringMatching(/^“Go on” moves by \d+ px$/)]);
});
