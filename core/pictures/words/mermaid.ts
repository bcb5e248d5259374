/** Text in Mermaid's syntax. Diagrams generate their ids and escape all text, so no name can be read as a keyword. */
import { printable } from '../../text/printable.ts';

export function indent(lines: readonly string[]): string[] {
  return lines.map((line) => `  ${line}`);
}

/**
 * Mermaid reads `#59;` as a character. Two dollar signs would begin a formula, a leading dash a list, and `direction LR` is a
 * command anywhere in a line.
 */
export function escape(text: string): string {
  return printable(text)
    .replace(/\s+/g, ' ')
    .replace(/[#;:<>&"`%{}[\]\\*_@]|\$(?=\$)|(?<=direction) |^[-+](?= )/gi, (sign) => `#${sign.charCodeAt(0)};`);
}
