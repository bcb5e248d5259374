import { expect, test } from 'vitest';
import { storyHtml } from './stories.ts';

test('a full stop stays on the line of the term before it', () => {
  const html = storyHtml('It’s a [vector clock](#term:vector-clock). It can’t tell.', 'inline');
  expect(html).toMatch(
    /^It’s a <span class="unbroken"><button .*>vector clock<\/button>\.<\/span><span popover .*<\/span> It can’t tell\.$/,
  );
});

test('it stays with its own term when another comes earlier in the line', () => {
  const html = storyHtml('A [watch](#term:watch) belongs to a [session](#term:session). It ends.', 'inline');
  expect(html).toMatch(/>watch<\/button><span popover .*>session<\/button>\.<\/span><span popover /);
});
