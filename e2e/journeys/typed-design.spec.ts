import { expect, test } from 'playwright/test';
import { designFragment } from '../../web/address/design-link.ts';

const plain = "const a = participant('A');\nat(0, a, () => note('plain'));\n";
const typed = "enum Mood { Calm = 'calm' }\nconst a = participant('A');\nat(0, a, (): void => note(Mood.Calm));\n";

test('only TypeScript downloads the type stripper, and mistakes name their cause @engines', async ({ page }) => {
  const downloads: string[] = [];
  page.on('request', (request) => downloads.push(request.url()));
  const field = page.getByRole('textbox', { name: 'Your design' });
  const verdict = page.getByLabel('Verdict', { exact: true });
  await page.goto(`write-design.html${await designFragment(plain)}`);
  await expect(page.locator('figure')).toContainText('plain');
  expect(downloads.join()).not.toContain('strip-types');

  await page.goto(`write-design.html${await designFragment(typed)}`);
  await expect(page.locator('figure')).toContainText('calm');
  expect(downloads.join()).toContain('strip-types');

  await field.fill(`\`\`\`ts zootrope\ncaption: Moods\n${typed.replace('calm', 'pasted')}\`\`\`\n`);
  await expect(page.locator('figure')).toContainText('pasted');
  await field.fill(`Here it is:\n\`\`\`ts\n${typed}\`\`\``);
  await expect(verdict).toContainText('outside the Markdown fence');
  await field.fill(typed.replace("'A'", '‘A’'));
  await expect(verdict).toContainText('curly quote');
});
