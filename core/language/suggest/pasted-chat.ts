import type { Diagnostic } from '../parse/script.ts';

const speaker = /^([\p{L}][\p{L}\d_.-]*): +(?=\S+ \S)/u;

/** Somebody has pasted a chat: each line begins with who wrote it, and at least one of them wrote more than once. */
export function chat(lines: readonly string[]): Diagnostic | undefined {
  const written = lines.filter((line) => line !== '' && !line.startsWith('#'));
  const speakers = written.map((line) => speaker.exec(line)?.[1]);
  if (speakers.includes(undefined) || new Set(speakers).size === speakers.length) return undefined;
  return {
    line: lines.indexOf(written[0]!) + 1,
    message: 'It makes no difference who wrote a line',
    suggestion: lines.map((line) => line.replace(speaker, '')).join('\n'),
    replacesText: true,
  };
}
