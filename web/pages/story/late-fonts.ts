/** The fonts that haven't been checked yet. */
let pending: CSSFontFaceRule[] | undefined;

/**
 * A font that misses the first paint is never used (`font-display: optional`), so that the text doesn't jump. When the
 * reader moves to another beat, a jump is harmless, and declaring the font again gives it a second chance.
 *
 * That lays out all the page's text again, so a font that no text has needed yet is only fetched, and checked on the next move.
 * Call it once the new beat is in the page.
 */
export function admitLateFonts(): void {
  if (!pending && !performance.getEntriesByType('resource').some(({ name }) => name.endsWith('.woff2'))) return;
  // Read before any is declared again, which resets the others' status.
  const fonts = (pending ?? optionalFonts()).map((rule) => ({ rule, unloaded: unloadedFaceOf(rule) }));
  pending = fonts.filter(({ unloaded }) => unloaded).map(({ rule }) => rule);
  for (const { rule, unloaded } of fonts) {
    const sheet = rule.parentStyleSheet!;
    if (unloaded) unloaded.load().catch(() => undefined);
    else if (isUnused(rule)) sheet.insertRule(rule.cssText.replace('optional', 'swap'), sheet.cssRules.length);
  }
}

function optionalFonts(): CSSFontFaceRule[] {
  // The rules of a style sheet that an extension added can't be read.
  const sheets = [...document.styleSheets].filter(({ href }) => href?.startsWith(location.origin) ?? true);
  return sheets
    .flatMap(({ cssRules }) => [...cssRules].filter((rule) => rule instanceof CSSFontFaceRule))
    .filter(({ style }) => style.getPropertyValue('font-display') === 'optional');
}

function unloadedFaceOf({ style }: CSSFontFaceRule): FontFace | undefined {
  // Browsers differ in whether they quote the name.
  const family = style.getPropertyValue('font-family');
  const slant = style.getPropertyValue('font-style') || 'normal';
  const face = [...document.fonts].find((own) => family.includes(own.family) && own.style === slant);
  return face?.status === 'unloaded' ? face : undefined;
}

/** Timings don't tell: a browser may give up on a font before the first paint. */
function isUnused({ style }: CSSFontFaceRule): boolean {
  const font = `${style.getPropertyValue('font-style')} 16px`;
  return widthIn(`${font} ${style.getPropertyValue('font-family')}, monospace`) === widthIn(`${font} monospace`);
}

function widthIn(font: string): number {
  const probe = document.body.appendChild(document.createElement('span'));
  probe.style.cssText = `position: fixed; font: ${font}`;
  probe.textContent = 'iiii';
  const width = probe.offsetWidth;
  probe.remove();
  return width;
}
