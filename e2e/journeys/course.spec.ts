import { expect, type Page, test } from 'playwright/test';
import { readyCourses } from '../../lessons/extras/courses.ts';
import { stepOf } from '../../lessons/extras/path.ts';
import { beatsOf } from './column-page.ts';
import { violations } from './violations.ts';

const questionOf = (id: string) => stepOf(id).story.question;
const goToEnding = (page: Page) => page.goto(`${page.url().split('#')[0]}#end`);

test('a team opens a ready course, changes it, and keeps its plan', async ({ page }) => {
  const [{ name, primers, lessons }] = readyCourses as [(typeof readyCourses)[number]];
  await page.goto('course.html');
  await expect(page.getByRole('heading', { level: 2 })).toHaveText(readyCourses.map((ready) => ready.name));
  await page.getByRole('link', { name: `Open the course: ${name}` }).click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(name);
  await page.goBack();
  await page.getByRole('link', { name: `Open the course: ${name}` }).click();
  await page.getByRole('button', { name: 'Change this course' }).click();
  await page.getByRole('checkbox', { name: /Black Friday/ }).check();
  await page.getByRole('button', { name: 'See it as others will' }).click();
  await expect(page.getByRole('heading', { level: 2 })).toHaveCount(primers.length + lessons.length + 1);
  await page.getByRole('link', { name: 'Workshop plan' }).click();
  await expect(page.getByRole('heading', { level: 2 }).last()).toContainText('–60 min');

  // The plan has the story's own question.
  const asked = await page.locator('dt:text-is("Ask") + dd').first().innerText();
  await page.getByRole('heading', { level: 2 }).getByRole('link').first().click();
  await expect(page).toHaveURL(new RegExp(`${lessons[0]!.id}\\.html\\?course=`));
  const { id } = beatsOf(lessons[0]!.id).find(({ kind }) => kind === 'ask')!;
  await page.goto(`${page.url().split('#')[0]}#${id}`);
  await expect(page.locator(`#${id}-task`)).toContainText(asked.slice(0, asked.lastIndexOf('?')));
});

test('every plan and summary prints on one sheet, and a summary has each lesson’s fix', async ({ page }) => {
  for (const { id, lessons } of readyCourses)
    for (const name of [`workshop-${id}`, `summary-${id}`]) {
      await page.goto(`${name}.html`);
      await expect(page.getByRole('main'), name).toContainText(/The course: http.*#name=/);
      if (name.startsWith('summary'))
        await expect(page.locator('section:has(pre:not(:empty))'), name).toHaveCount(lessons.length);
      for (const format of ['A4', 'Letter']) {
        const pdf = (await page.pdf({ format })).toString('latin1');
        expect(pdf.match(/\/Type \/Page\b/g), `${name} on ${format}`).toHaveLength(1);
      }
    }
});

test('somebody puts a course together, and somebody else follows its link', { tag: '@ci' }, async ({ page }) => {
  await page.goto('course.html');
  await page.getByRole('button', { name: 'Put your own together' }).click();
  await page.getByRole('textbox', { name: 'Name of the course' }).fill('On call');
  await page.getByRole('checkbox', { name: questionOf('session') }).check();
  await page.getByRole('checkbox', { name: questionOf('two-holders') }).check();
  await page.getByRole('button', { name: 'Move 2 up' }).click();
  const paste = page.getByRole('textbox', { name: 'Link to add' });
  await paste.fill('ftp://example.org/');
  await paste.press('Enter');
  await expect(page.getByRole('status')).toHaveText(/begins with https/);
  await paste.fill(new URL('explore.html#/session/as-written?v=1&seed=9', page.url()).href);
  await paste.press('Enter');
  await expect(page.getByRole('region', { name: 'The course' }).getByRole('listitem')).toHaveCount(3);

  // What another reader gets is the address alone.
  const link = page.url();
  await page.goto('about:blank');
  await page.goto(link);
  await expect(page.getByRole('heading', { name: 'On call' })).toBeVisible();
  await expect(page.getByRole('heading', { level: 2 })).toHaveText([
    /^1\. Two holders/,
    /^2\. A silent server/,
    /^3\. .*run to explore/,
  ]);
  await page.getByRole('link', { name: 'Begin' }).click();
  await expect(page).toHaveURL(/two-holders\.html/);
  await goToEnding(page);
  await page.getByRole('link', { name: 'Next: A silent server' }).click();
  await expect(page).toHaveURL(/session\.html/);
});

test('a ready course begins with its primer, which leads on to the first lesson', async ({ page }) => {
  await page.goto('course.html');
  await page.getByRole('link', { name: 'Open the course: Charge once' }).click();
  await page.getByRole('link', { name: 'Begin' }).click();
  await expect(page).toHaveURL(/how-retries-work\.html/);
  await goToEnding(page);
  await expect(page.getByRole('link', { name: 'Next: Did it happen?' })).toHaveAttribute(
    'href',
    /did-it-happen\.html\?course=/,
  );
});

test('a link with lessons that there aren’t says so, and shows the others', async ({ page }) => {
  await page.goto('course.html#go=session&go=no-such-lesson&go=javascript:alert(1)');
  await expect(page.getByRole('alert')).toHaveText(/no lesson “no-such-lesson”/);
  await expect(page.getByRole('heading', { level: 2 })).toHaveCount(1);
});

test('a course has the game, a runbook and notes, and leads through all of them', async ({ page }) => {
  const note = 'Read <b>this</b> & ask Bo';
  await page.goto('course.html');
  await page.getByRole('button', { name: 'Put your own together' }).click();
  await page.getByRole('checkbox', { name: questionOf('session') }).check();
  await page.getByRole('checkbox', { name: /Black Friday/ }).check();
  await expect(page.getByText(/^2 steps, about \d+ minutes\.$/)).toBeVisible();
  await page.getByRole('textbox', { name: 'Link to add' }).fill('https://wiki.example/session');
  await page.keyboard.press('Enter');
  await page.getByRole('textbox', { name: 'Title of 3' }).fill('Our <i>runbook</i>');
  await page.getByRole('textbox', { name: 'Note on 2' }).fill(note);
  await page.getByRole('button', { name: 'Move 2 up' }).click();
  await expect(page.getByRole('textbox', { name: 'Note on 1' })).toHaveValue(note);
  expect(await violations(page)).toEqual([]);

  await page.reload();
  await expect(page.getByRole('listitem').first()).toContainText(note);
  const runbook = page.getByRole('link', { name: /wiki\.example.*Our <i>runbook<\/i>/ });
  await expect(runbook).toHaveAttribute('href', 'https://wiki.example/session');
  expect(await violations(page)).toEqual([]);
  const course = page.url();
  await page.getByRole('link', { name: 'Begin' }).click();
  await expect(page).toHaveURL(/gateway\.html\?course=go%3Dgateway/);
  await page.goto(course);
  await page.getByRole('link', { name: 'Go on' }).click();
  await expect(page).toHaveURL(/session\.html/);
  await goToEnding(page);
  await page.getByRole('link', { name: 'Back to your course' }).click();
  await expect(runbook).toBeVisible();
});

test('the handout has the address of the course and of each step', async ({ page }) => {
  await page.goto('course.html#name=On+call&go=session&note=First&go=gateway.html');
  const whole = page.getByText(`The whole course: ${page.url()}`);
  await expect(whole).toBeHidden();
  await page.emulateMedia({ media: 'print' });
  await expect(whole).toBeVisible();
  await expect(page.getByText(new URL('session.html', page.url()).href, { exact: true })).toBeVisible();
  await expect(page.getByRole('link', { name: 'Begin' })).toBeHidden();
});
