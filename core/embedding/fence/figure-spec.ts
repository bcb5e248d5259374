import type { AttributeReader } from '../../../lessons/kit/element/attributes.ts';
import {
  baselineTitle,
  type FigureSettingName,
  settingIn,
  settingNames,
} from '../../../lessons/kit/element/settings.ts';
import { type Diagnostic, diagnosticAt } from '../../authoring/language/parse/diagnostic.ts';
import { didYouMean } from '../../text/did-you-mean.ts';

/** What a fence asks for. Lines count from 1, from the start of `text`. */
export interface FenceSpec {
  /** Sentences. With a lesson, only a title and `expect harm` or `expect no harm`. */
  text: string;
  settings: Partial<Record<FigureSettingName, { value: string; line: number }>>;
  /** Settings that could not be read. */
  mistakes?: readonly Diagnostic[];
}

/** Splits a fence into its `NAME: VALUE` lines and its sentences, which keep their line numbers. */
export function splitSettings(content: string): FenceSpec {
  const settings: FenceSpec['settings'] = {};
  const mistakes: Diagnostic[] = [];
  const lines = content.split(/\r?\n/).map((source, at) => {
    const name = settingIn(source);
    if (!name) return source;
    const rest = source.slice(source.indexOf(':') + 1);
    const [line, value] = [at + 1, rest.trim().replace(/^"([^"]*)"$|^'([^']*)'$/, '$1$2')];
    if (settings[name]) mistakes.push(diagnosticAt(line, 'duplicate', `"${name}" is already set`));
    else if (value === '') mistakes.push(diagnosticAt(line, 'invalid-setting', `"${name}" needs a value on its line`));
    else settings[name] = { value, line };
    return '';
  });
  return { text: lines.join('\n'), settings, mistakes };
}

/** An attribute overrides the same setting in the element's text. @param line where a mistake in an attribute is reported. */
export function withAttributes(spec: FenceSpec, read: AttributeReader, line: number): FenceSpec {
  const settings = { ...spec.settings };
  for (const name of settingNames) {
    const value = read(name)?.trim();
    if (value) settings[name] = { value, line };
  }
  return { ...spec, settings };
}

/** Whether a text has an expectation, a setting or a path. Without them, only the parser can tell it from prose. */
export function resemblesSentences(text: string): boolean {
  return /^\s*(?:expect\b|[a-z]+ ?[:=])|\s\/\w/m.test(text);
}

export function hasOnlyComments(text: string): boolean {
  return text.split('\n').every((line) => /^\s*(#|$)/.test(line));
}

/** The only sentence that a lesson's figure takes. Its group is the “no”. */
export const harmExpectation = /^expect:? +(no +)?harm\.?$/i;

/** @returns the words under a figure: its `caption` or else `title`, and then the sentences. */
export function captionFrom(
  { settings }: FenceSpec,
  title: string | undefined,
  ...sentences: (string | undefined)[]
): string {
  // A figure shows no code.
  const heading = settings.caption?.value ?? title?.replace(`: ${baselineTitle}`, ', without a fix');
  return [heading?.replace(/[^.?!…]$/, '$&.'), ...sentences].filter(Boolean).join(' ');
}

/** The command line's names for the same things, and other likely guesses. */
const synonyms = new Map<string, FigureSettingName>([
  ['set', 'knobs'],
  ['decide', 'do'],
  ['title', 'caption'],
  ['type', 'view'],
  ['time', 'at'],
  ['moment', 'at'],
  ['statechart', 'machine'],
]);

export function meantSetting(word: string, known: readonly string[]): string | undefined {
  return synonyms.get(word.toLowerCase()) ?? didYouMean(word, known);
}

/** @param source a line that is not a sentence. @returns a message, if it looks like an attempt at a setting. */
export function misspeltSetting(source: string): string | undefined {
  const [, word = '', sign, value] = /^([a-z]+)(\s*[:=]|(?= \S+$))\s*(.*)$/i.exec(source.trim()) ?? [];
  if (sign === undefined) return undefined;
  const exact = settingNames.find((name) => name === word.toLowerCase());
  if (exact) return `a setting has a colon; did you mean "${exact}: ${value}"?`;
  if (sign === '') return undefined;
  if (['words', 'href'].includes(word)) return `only <zootrope-figure> takes "${word}", as an attribute`;
  const meant = meantSetting(word, settingNames);
  if (meant) return `there is no setting "${word}"; did you mean "${meant}"?`;
  return value?.includes(' ')
    ? undefined
    : `there is no setting "${word}"; the settings are: ${settingNames.join(', ')}`;
}

/** A mistake in a figure's settings. */
export class SettingError extends Error {
  readonly line: number;

  constructor(line: number, message: string) {
    super(message);
    this.line = line;
  }
}

/** @returns what `read` makes of a setting, if it is there. @throws {SettingError} in place of a RangeError. */
export function withSetting<T>(
  { settings }: FenceSpec,
  name: FigureSettingName,
  read: (value: string) => T,
): T | undefined {
  const setting = settings[name];
  try {
    return setting && read(setting.value);
  } catch (error) {
    throw error instanceof RangeError ? new SettingError(setting!.line, error.message) : error;
  }
}
