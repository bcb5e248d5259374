/** Apart from figure-spec.ts, since it needs the parser of sentences. */
import type { AttributeReader } from '../../../lessons/kit/element/attributes.ts';
import { diagnosticAt } from '../../authoring/language/parse/diagnostic.ts';
import { checkLength, parseText } from '../../authoring/language/parse/parse-text.ts';
import { countLineBreaks } from '../../text/line-breaks.ts';
import { type FenceSpec, resemblesSentences, splitSettings, withAttributes } from './figure-spec.ts';

/** A fence that isn't closed takes in the rest of its page, which may be too large to split. */
const mostLines = 100_000;

/** Reads any fence but a design's. */
export function readFence(content: string): FenceSpec {
  return withoutDesign(split(content), 'a fence with "design" has no sentences; give the design a fence of its own');
}

function split(content: string): FenceSpec {
  if (countLineBreaks(content) > mostLines) return { text: content, settings: {}, mistakes: [checkLength(content)!] };
  return splitSettings(content);
}

/** @param line where a mistake in an attribute is reported. */
export function readElement(read: AttributeReader, text: string, line: number): FenceSpec {
  const noFiles =
    'the element can’t read a design’s file, since it runs in a browser; use a fence, or "zootrope figure"';
  const spec = withoutDesign(withAttributes(split(text), read, line), noFiles);
  return spec.settings.machine && !spec.settings.lesson && isProse(spec.text) ? { ...spec, text: '' } : spec;
}

/** @param refusal the mistake that a `design` setting gets. */
function withoutDesign(spec: FenceSpec, refusal: string): FenceSpec {
  const { design, case: title } = spec.settings;
  const line = (design ?? title)?.line;
  if (line === undefined) return spec;
  const message = design ? refusal : '"case" needs a design’s file, such as "design: ./billing.js"';
  return { ...spec, mistakes: [...(spec.mistakes ?? []), diagnosticAt(line, 'invalid-setting', message)] };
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
