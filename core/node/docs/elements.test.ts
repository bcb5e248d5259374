import { expect, test } from 'vitest';
import { scanPage } from './elements.ts';
import type { PageSyntax } from './markdown.ts';

const element = '<zootrope-figure lesson="lease"></zootrope-figure>';

test.each<[PageSyntax, string, number[]]>([
  ['markdown', '---\ntitle: @\n---\n@ and @', [4, 4]],
  ['markdown', '````md\n```html\n@\n```\n````\n@\n~~~\n@\n~~~', [6]],
  ['markdown', '`@`, ``a ` @`` and \\@\n\nA lone `\n\n@ `', [5]],
  ['markdown', '`<!--` @ <!--\n\n@ -->\n@', [1, 4]],
  ['markdown', 'Code:\n\n    @\n    @\n\n- item\n\n    @\n\n!!! note\n\n    @\n\n        @', [8, 12]],
  ['markdown', '> ```\n> @\n> ```\n> @\n\n- ```\n  @\n  ```', [4]],
  ['markdown', '<div>\n    @\n</div>', [2]],
  ['mdx', '{/*\n\n@ */}\n\n    @\n<Code code={`@`} />\n<Sample>{`\n\n@`}</Sample>', [5]],
  ['mdx', '```mdx-code-block\n@\n```', [2]],
  ['html', "<script>'@'</script><textarea>@</textarea><a title='@'><!-- @ -->\n`@`<pre><code>@</code></pre>", [2]],
])('in %s, %j has elements at lines %j', (syntax, page, lines) => {
  expect(scanPage(page.replaceAll('@', element), syntax).elements.map(({ line }) => line)).toEqual(lines);
});

test.each<[PageSyntax, string, object]>([
  ['html', `<@ BEAT=4 words='a > b &amp; c'></@>`, { attributes: { beat: '4', words: 'a > b & c' } }],
  ['html', '<@><pre>\n&#47;a&#x2f;b &amp;lt;<!-- c --></pre\n></@>', { content: '\n/a/b &lt;\n' }],
  ['html', '<@ lesson="lease" /><@></@>', { isClosed: false }],
  ['markdown', '<@\n  beat="4"\n></@>', { attributes: { beat: '4' }, isClosed: true }],
  ['markdown', '> <@>\n> a\n> </@>', { content: '\na\n' }],
  ['markdown', '<@>\n\n```text\na\n```\n</@>', { content: '\n\n\na\n\n' }],
  ['markdown', '<@ :beat="4" :at="now" seed="{{ seed }}" />', { attributes: { beat: '4' }, computed: ['at', 'seed'] }],
  [
    'mdx',
    `<@ beat={4} at={'1s'} ref={(e) => { e }} {...rest}/>`,
    { attributes: { beat: '4', at: '1s' }, computed: ['ref', '...'] },
  ],
  ['mdx', '<@>{/* no */}<pre>{`a\nb\\nc`}</pre></@>', { content: 'a\nb\nc', computed: [] }],
  ['html', '<@><svg>\n<text>a</text></svg><pre>b</pre>c</@>', { content: '\nb' }],
  ['html', '<@><img src="a.svg">Needs a script.</@>', { content: '' }],
  ['markdown', '<@>\n\n```text\na\n```\n![b](b.svg)\n</@>', { content: '\n\n\na\n' }],
  ['mdx', '<@>{text}</@>', { computed: ['content'] }],
])('in %s, %j is read', (syntax, page, expected) => {
  const [found] = scanPage(page.replaceAll('@', 'zootrope-figure'), syntax).elements;
  expect({ ...found, attributes: Object.fromEntries(found!.attributes) }).toMatchObject(expected);
});
