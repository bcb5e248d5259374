/** Terminal escape sequences (ECMA-48), control characters other than blanks, and what else XML forbids. */
// oxlint-disable-next-line no-control-regex
const unprintable = /\x1b(?:\[[ -?]*[@-~]|\]\P{Cc}*(?:\x07|\x1b\\)|[ -/]+[0-~])|[^\P{Cc}\s]|[\p{Cs}\ufffe\uffff]/gu;

/** @returns the text without control characters, except tabs and line ends. */
export function printable(text: string): string {
  return text.replace(unprintable, '').replace(/[\v\f]/g, ' ');
}
