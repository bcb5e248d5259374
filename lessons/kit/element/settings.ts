/** What a fence takes as `NAME: VALUE` lines. The element takes them as lines too, and as attributes. */
export const settingNames = [
  'lesson',
  'variant',
  'seed',
  'knobs',
  'do',
  'view',
  'machine',
  'at',
  'beat',
  'names',
  'caption',
] as const;
export type FigureSettingName = (typeof settingNames)[number];

export const attributeNames = [...settingNames, 'words', 'href'];

/** @returns the setting on this line, if it has one. No sentence begins like a setting. */
export function settingIn(line: string): FigureSettingName | undefined {
  const word = /^\s*([a-z]+)\s*:/i.exec(line)?.[1]!.toLowerCase();
  return settingNames.find((name) => name === word);
}

/** The title of a lesson's first variant, for pages that show its code. */
export const baselineTitle = 'The code as it is';
