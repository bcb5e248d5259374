/** Apart from figure-spec.ts, since it needs the parser of sentences. */
import type { AttributeReader } from '../../../lessons/kit/element/attributes.ts';
import { checkLength, parseText } from '../../authoring/language/parse/parse-text.ts';
import { countLineBreaks } from '../../text/line-breaks.ts';
import { type FenceSpec, resemblesSentences, splitSettings, withAttributes } from './figure-spec.ts';

/** A fence that isn't closed takes in the rest of its page, which may be too large to split. */
const mostLines = 100_000;

export function readFence(content: string): FenceSpec {
  if (countLineBreaks(content) > mostLines) return { text: content, settings: {}, mistakes: [checkLength(content)!] };
  return splitSettings(content);
}

/** @param line where a mistake in an attribute is reported. */
export function readElement(read: AttributeReader, text: string, line: number): FenceSpec {
  const spec = withAttributes(readFence(text), read, line);
  return spec.settings.machine && !spec.settings.lesson && isProse(spec.text) ? { ...spec, text: '' } : spec;
}

/** @returns the fence's `# title` line. */
export function titleIn({ text }: FenceSpec): string | undefined {
  return parseText(text).script.title;
}

/** A machine needs no run, so its element may hold a fallback. Anything that resembles a sentence or a setting is still checked. */
function isProse(text: string): boolean {
  const { declarations, faults, title } = parseText(text).script;
  return !title && declarations.length + faults.length === 0 && !resemblesSentences(text);
}
