import { settingIn } from '../../../lessons/kit/element/settings.ts';
import { type Diagnostic, diagnosticAt } from '../../authoring/language/parse/diagnostic.ts';
import { didYouMean } from '../../text/did-you-mean.ts';
import { countLineBreaks } from '../../text/line-breaks.ts';
import { fenceLines, unwrapCode } from '../../text/pasted-code.ts';
import { type FenceSpec, splitSettings } from './figure-spec.ts';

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
  const strays = Object.entries(settings)
    .filter(([name, { value }]) => (name === 'view' ? value !== 'messages' : name !== 'at' && name !== 'caption'))
    .map(([name, { line }]) =>
      diagnosticAt(line, 'invalid-setting', `"${name}" does not apply to a design, which takes "at" and "caption"`),
    );
  const code = text + source.slice(codeAt);
  return {
    text: code,
    settings,
    mistakes: [...mistakes, ...strays, ...(fenceLines(code).length > 0 ? [] : mistakenCaption(code))],
  };
}

/** A `# title`, as a text has, or a misspelt `caption:` above the code would otherwise get only a syntax error. */
function mistakenCaption(code: string): Diagnostic[] {
  const [, above, label] = /^(\s*)(?:# |(\w+):(?!\s*(?:for\b|while\b|do\b|\{)))/.exec(code) ?? [];
  if (above === undefined || (label && !didYouMean(label, ['caption']))) return [];
  return [diagnosticAt(countLineBreaks(above) + 1, 'invalid-setting', 'Write a design’s caption as "caption: …"')];
}
