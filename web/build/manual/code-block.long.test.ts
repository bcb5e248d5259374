import { expect, test } from 'vitest';
import { codeBlock } from './code-block.ts';

const codeOf = (code: string, info: string) => /<code>(.*)<\/code>/s.exec(codeBlock(code, info))![1]!;
const withoutColours = (html: string) => html.replace(/<span class="\w">(.*?)<\/span>/g, '$1');

test('code is coloured by classes, whatever follows its language', () => {
  expect(codeOf('await go(1); // a < b', 'js design continued')).toBe(
    '<span class="k">await</span> <span class="f">go</span>(<span class="n">1</span>); <span class="c">// a &lt; b</span>\n',
  );
});

test.each(['js', 'ts', 'json', 'sh', 'powershell', 'python', 'java', 'yaml', 'html', 'css', 'md', 'text sentences'])(
  '%s is highlighted',
  (info) => expect(codeOf('# a\n<a b="c"> { "d": 1 }', info)).toContain('<span class='),
);

test('an unknown language stays plain', () => expect(codeOf('<a> 1', 'cobol')).toBe('&lt;a&gt; 1\n'));

test.each([
  ['js title="tests/a job.js"', 'tests/a job.js'],
  ['python from="../examples/python/job.py"', 'job.py'],
  ['ts signature of="ZooKeeper.create"', undefined],
])('%s is headed %s', (info, name) => {
  expect(/<div class="file">(.*?)</.exec(codeBlock('a', info))?.[1]).toBe(name);
});

test('a console sets its commands apart from prompts, notes and output', () => {
  expect(withoutColours(codeOf('$ serve \\\n  --port 0  # keeps running\nready\n\n$ stop', 'console exit=1'))).toBe(
    '<span class="sign">$ </span>serve \\\n  --port 0<samp>  # keeps running</samp>\n' +
      '<samp>ready\n</samp><samp>\n</samp><span class="sign">$ </span>stop\n',
  );
});

test('a diff marks its lines, and is highlighted as its file', () => {
  expect(codeOf('-# a\n+pass', 'diff title="job.py"')).toBe(
    '<del><span class="sign">-</span><span class="c"># a</span>\n</del>' +
      '<ins><span class="sign">+</span><span class="k">pass</span>\n</ins>',
  );
});
