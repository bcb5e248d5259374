/** Parsers say only “Unexpected token”, or quote a character that can't be seen. These messages name it. */
import { excerpt } from '../../text/excerpt.ts';

export interface ParseFailure {
  message: string;
  /** The index in the source at which the parser gave up. */
  pos: number;
}

const curlyQuote = /[‘’‚“”„]/;
const invisible = /[\p{C}\p{Default_Ignorable_Code_Point}]/u;
const token = /^(?:[\p{ID_Continue}$]+|'[^'\n]*'|"[^"\n]*"|=>|\.{3}|[=!]==?|&&|\|\||\?\?|[^])/u;

export function syntaxMessage(source: string, { message, pos }: ParseFailure): string {
  const plain = message.replace(/ \(\d+:\d+\)$/, '').replace(/\p{Cc}/gu, ' ');
  const rest = source.slice(pos).split('\n', 1)[0]!;
  const [found = ''] = token.exec(rest) ?? [];
  const quote = curlyQuote.exec(plain.startsWith('Unterminated string') ? rest : found.charAt(0));
  if (quote) return `SyntaxError: ${quote[0]} is a curly quote. Use straight quotes: ' or ".`;
  if (plain.startsWith('Unexpected character')) return `SyntaxError: ${characterMessage(source, pos)}`;
  if (!plain.startsWith('Unexpected token')) return `SyntaxError: ${plain}`;
  if (source.slice(pos).trim() === '') return 'SyntaxError: Unexpected end of the code. Look for an unclosed bracket.';
  return `SyntaxError: Unexpected token “${excerpt(found, 30)}”${plain.slice('Unexpected token'.length)}`;
}

function characterMessage(source: string, pos: number): string {
  const [character = ''] = source.slice(pos, pos + 2);
  const column = source.slice(0, pos).split('\n').at(-1)!.length + 1;
  if (invisible.test(character))
    return `There is an invisible character, ${codePointOf(character)}, in column ${column}. Delete it.`;
  if (character === '\uFFFD') return 'The character “\uFFFD” comes from a wrong encoding. Save the original as UTF-8.';
  if (character === '@') return 'Unexpected character “@”. Decorators aren’t supported.';
  return `Unexpected character “${character}”${character > '~' ? ` (${codePointOf(character)}). Retype it in ASCII.` : ''}`;
}

export function codePointOf(character: string): string {
  return `U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}`;
}
