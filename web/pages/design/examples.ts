import { firstExample } from './first-example.ts';

const gallery = import.meta.glob<string>('../../../docs/examples/designs/*.js', {
  eager: true,
  query: '?raw',
  import: 'default',
});

/** By the name in `#example=NAME`. */
export const examples: ReadonlyMap<string, string> = new Map([
  ['last-seat', firstExample],
  ...Object.entries(gallery).map(([path, code]): [string, string] => [
    path.replace(/^.*\/|\.js$/g, ''),
    // The reference to the types is for other editors.
    code.replace(/^\/\/\/.*\s+/, ''),
  ]),
]);

/** A design is named by the comment that it begins with. */
export function titleOf(code: string): string {
  return /^\s*(?:\/\/\/.*\s+)?\/\/ +(\S.{0,79})/.exec(code)?.[1]?.replace(/\.$/, '') ?? 'Your design';
}
