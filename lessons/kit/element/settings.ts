/** What both a fence and the element take as `NAME: VALUE` lines. The element also takes them as attributes. */
const sharedNames = [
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

/** The last two are only for fences, since the element can't read a file. */
export const settingNames = [...sharedNames, 'design', 'case'] as const;
export type FigureSettingName = (typeof settingNames)[number];

export const attributeNames = [...sharedNames, 'words', 'href'];

/** @returns the setting on this line, if it has one. No sentence begins like a setting. */
export function settingIn(line: string): FigureSettingName | undefined {
  const word = /^\s*([a-z]+)\s*:/i.exec(line)?.[1]!.toLowerCase();
  return settingNames.find((name) => name === word);
}

/** The title of a lesson's first variant, for pages that show its code. */
export const baselineTitle = 'The code as it is';
