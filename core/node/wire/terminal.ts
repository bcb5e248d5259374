/** All output goes through here, so that no file, name or server can send commands to the user's terminal. */
import { styleText } from 'node:util';

/** Stands for the escape character in our own colours until they are written. Input can't contain it by accident. */
const ownEscape = `<escape ${Math.random()}>`;

/** @returns text that `writeTo` prints in colour. */
export function inColour(colour: Parameters<typeof styleText>[0], text: string): string {
  return styleText(colour, withVisibleControls(text)).replaceAll('\x1b', ownEscape);
}

/** Spells control characters as `\u001b`, so that JSON keeps its value. Tabs and line ends stay. */
export function withVisibleControls(text: string): string {
  return text.replace(/(?!\t|\r?\n)\p{Cc}/gu, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

export function writeTo(stream: { write(text: string): unknown }, text: string): void {
  stream.write(withVisibleControls(text).replaceAll(ownEscape, '\x1b'));
}

export const writeOut = (text: string): void => writeTo(process.stdout, text);
export const writeErr = (text: string): void => writeTo(process.stderr, text);
