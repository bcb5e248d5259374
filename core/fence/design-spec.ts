import { settingIn } from '../../lessons/kit/element/settings.ts';
import { diagnosticAt } from '../language/parse/diagnostic.ts';
import { type FenceSpec, splitSettings } from './figure-spec.ts';

/** Whether it declares a participant in JavaScript, which no sentence does. */
export function resemblesDesign(source: string): boolean {
  return /(?<![\w$.])(?:participant|store|zookeeper)\(\s*['"`]|^at\(/m.test(source);
}

/** A design's settings stand above its code, in which `at: 5` may be a field. The code keeps its line numbers. */
export function readDesign(source: string): FenceSpec {
  let codeAt = 0;
  for (const { 0: line, index } of source.matchAll(/\S.*/g)) {
    if (!settingIn(line)) break;
    codeAt = index + line.length;
  }
  const { text, settings, mistakes = [] } = splitSettings(source.slice(0, codeAt));
  const strays = Object.entries(settings)
    .filter(([name, { value }]) => (name === 'view' ? value !== 'messages' : name !== 'at' && name !== 'caption'))
    .map(([name, { line }]) =>
      diagnosticAt(line, 'invalid-setting', `"${name}" does not apply to a design, which takes "at" and "caption"`),
    );
  return { text: text + source.slice(codeAt), settings, mistakes: [...mistakes, ...strays] };
}
