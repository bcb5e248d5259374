import { expect, test } from 'vitest';
import { embeddedJson, markup, partsToHtml } from './html.ts';

test('text is escaped at any depth, and markup is not escaped twice', () => {
  const items = ['<b>', 'a & "b"'].map((text) => markup`<li title="${text}">${text}</li>`);
  const list = markup`<ul>
    ${items}${false}${undefined}
  </ul>${0}`;
  expect(partsToHtml({ list, plain: '<i>' })).toEqual({
    list: '<ul><li title="&lt;b&gt;">&lt;b&gt;</li><li title="a &amp; &quot;b&quot;">a &amp; &quot;b&quot;</li></ul>0',
    plain: '&lt;i&gt;',
  });
});

test('embedded data cannot close its script element', () => {
  const { html } = embeddedJson({ text: '</script>' });
  expect(html).not.toContain('<');
  expect(JSON.parse(html)).toEqual({ text: '</script>' });
});
