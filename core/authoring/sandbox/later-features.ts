import type { ProgramSource } from '../../trace/record.ts';

/** What release 79a3ab71 lacked. Its traces have today's format, so only their code shows that they may not replay. */
const laterFeatures = [
  /\b(?:Text(?:En|De)coder|atob|btoa|getRandomValues|handleEvent|AbortSignal\.abort|Buffer\.(?!from))/,
  /\.(?:ref|unref|hasRef|refresh|compare)\b|(?<!zk)\.close\b/,
  /['"`](?:hex|latin1|binary|base64(?:url)?|abort)['"`]|\.onabort|\.toString\([^()]*,/,
  /\bconsole\.(?!log|info|debug|warn|error)/,
  /\b(?:instanceof|extends|typeof|throw new|reject\(new)\s+(?!Error\b)[A-Z]/,
];

export function usesLaterFeatures({ code, store = '' }: ProgramSource): boolean {
  return laterFeatures.some((feature) => feature.test(`${code}\n${store}`));
}
