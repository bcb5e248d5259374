let isDone = false;

/**
 * A font that misses the first paint is never used (`font-display: optional`), so that the text doesn't jump. When the
 * reader moves to another beat, a jump is harmless, and declaring the font again gives it a second chance.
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
