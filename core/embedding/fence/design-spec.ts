import { settingIn } from '../../../lessons/kit/element/settings.ts';
import { type Diagnostic, diagnosticAt } from '../../authoring/language/parse/diagnostic.ts';
import { didYouMean } from '../../text/did-you-mean.ts';
import { countLineBreaks } from '../../text/line-breaks.ts';
import { fenceLines, unwrapCode } from '../../text/pasted-code.ts';
import { type FenceSpec, misspeltSetting, splitSettings } from './figure-spec.ts';

/** Whether it declares a participant in JavaScript or TypeScript, which no sentence does. */
export function resemblesDesign(source: string): boolean {
  return /(?<![\w$.])(?:participant|store|zookeeper)(?:<.*>)?\(\s*['"`‘“]|^at\(/m.test(source);
}

/** A design's settings stand above its code, in which `at: 5` may be a field. The code keeps its line numbers. */
export function readDesign(source: string): FenceSpec {
  let codeAt = 0;
  for (const { 0: line, index } of source.matchAll(/\S.*/g)) {
    // A shebang or the mark of a pasted fence.
    if (unwrapCode(line) === '') continue;
    if (!settingIn(line)) break;
    codeAt = index + line.length;
  }
  const { text, settings, mistakes = [] } = splitSettings(source.slice(0, codeAt));
  const strays = straySettings(settings, ['at', 'caption'], 'a design, which takes "at" and "caption"');
  const code = text + source.slice(codeAt);
  const { design } = settings;
  const named = design
    ? [diagnosticAt(design.line, 'invalid-setting', `only a fence can name a file; use ${design.value} itself`)]
    : [];
  return {
    text: code,
    settings,
    mistakes: [...mistakes, ...named, ...strays, ...(fenceLines(code).length > 0 ? [] : mistakenCaption(code))],
  };
}

/** Whether it has a `design:` line above any sentence or code. */
export function namesDesignFile(source: string): boolean {
  for (const [line] of source.matchAll(/\S.*/g)) {
    if (settingIn(line) === 'design') return true;
    if (!/^(?:#|[a-z]+\s*:)/i.test(line)) return false;
  }
  return false;
}

/** Reads a fence that names a design's file. It has only settings and comments, and its `# title` line is its caption. */
export function readDesignFence(source: string): FenceSpec {
  const { text, settings, mistakes = [] } = splitSettings(source);
  const lines = text.split('\n').map((line, at) => ({ value: line.trim(), line: at + 1 }));
  const rule = 'a fence with "design" has only settings, since the run and its claims are in the design’s file';
  const sentences = lines
    .filter(({ value }) => /^[^#]/.test(value))
    .map(({ value, line }) => diagnosticAt(line, 'invalid-setting', misspeltSetting(value) ?? rule));
  const taken = ['design', 'case', 'at', 'caption'];
  const strays = straySettings(settings, taken, 'a design’s file, which takes "case", "at" and "caption"');
  const title = lines.find(({ value }) => /^#+\s*[^#\s]/.test(value));
  return {
    text,
    settings: { ...(title && { caption: { ...title, value: title.value.replace(/^#+\s*/, '') } }), ...settings },
    mistakes: [...mistakes, ...strays, ...sentences],
  };
}

function straySettings(settings: FenceSpec['settings'], taken: readonly string[], subject: string): Diagnostic[] {
  return Object.entries(settings)
    .filter(([name, { value }]) => (name === 'view' ? value !== 'messages' : !taken.includes(name)))
    .map(([name, { line }]) => diagnosticAt(line, 'invalid-setting', `"${name}" does not apply to ${subject}`));
}

/** A `# title`, as a text has, or a misspelt `caption:` above the code would otherwise get only a syntax error. */
function mistakenCaption(code: string): Diagnostic[] {
  const [, above, label] = /^(\s*)(?:# |(\w+):(?!\s*(?:for\b|while\b|do\b|\{)))/.exec(code) ?? [];
  if (above === undefined || (label && !didYouMean(label, ['caption']))) return [];
  return [diagnosticAt(countLineBreaks(above) + 1, 'invalid-setting', 'Write a design’s caption as "caption: …"')];
}
