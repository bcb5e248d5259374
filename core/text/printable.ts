/** Terminal escape sequences (ECMA-48), control characters other than blanks, and what else XML forbids. */
const unprintable =
  // oxlint-disable-next-line no-control-regex
  /\x1b(?:\[[ -?]*[@-~]|[\]P_k]\P{Cc}*(?:\x07|\x1b\\)|[ -/]+[0-~]|[78=>cDEM])|[^\P{Cc}\s]|[\p{Cs}\ufffe\uffff]/gu;

/** @returns the text without control characters, except tabs and line ends. */
export function printable(text: string): string {
  return text.replace(unprintable, '').replace(/[\v\f]/g, ' ');
}
