let isDone = false;

/**
 * A font that comes too late for the first paint is never used, so that nothing jumps under the reader's eyes. Once the reader
 * turns the page it may come in after all: declared again, it gets a second chance.
 */
export function admitLateFonts(): void {
  if (isDone || !cameLate()) return;
  isDone = true;
  // The rules of a style sheet that an extension added can't be read.
  const sheets = [...document.styleSheets].filter(({ href }) => href?.startsWith(location.origin) ?? true);
  for (const sheet of sheets)
    for (const rule of [...sheet.cssRules].filter((rule) => rule instanceof CSSFontFaceRule))
      sheet.insertRule(rule.cssText.replace('optional', 'swap'), sheet.cssRules.length);
}

function cameLate(): boolean {
  const paintedMs = performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? Infinity;
  return performance
    .getEntriesByType('resource')
    .some(({ name, startTime, duration }) => name.endsWith('.woff2') && startTime + duration > paintedMs);
}
