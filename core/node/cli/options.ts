import { parseArgs } from 'node:util';
import { didYouMean } from '../../text/did-you-mean.ts';
import type { PlainCredential } from '../live/ensemble-sandbox.ts';
import { UsageError } from '../../text/usage-error.ts';

/** The options of all commands. Each command rejects those that it doesn't take. */
const options = {
  json: { type: 'boolean' },
  seed: { type: 'string' },
  seeds: { type: 'string' },
  site: { type: 'string' },
  write: { type: 'boolean' },
  draw: { type: 'boolean' },
  'allow-empty': { type: 'boolean' },
  set: { type: 'string', multiple: true },
  decide: { type: 'string', multiple: true },
  narrow: { type: 'boolean' },
  'full-size': { type: 'boolean' },
  steps: { type: 'boolean' },
  another: { type: 'boolean', multiple: true },
  longer: { type: 'boolean', multiple: true },
  on: { type: 'string' },
  auth: { type: 'string' },
  tls: { type: 'boolean' },
  ca: { type: 'string' },
  cert: { type: 'string' },
  key: { type: 'string' },
  at: { type: 'string' },
  view: { type: 'string' },
  machine: { type: 'string' },
  format: { type: 'string' },
  out: { type: 'string' },
  line: { type: 'string' },
  'run-modules': { type: 'boolean' },
  page: { type: 'string' },
  path: { type: 'string' },
  from: { type: 'string' },
  to: { type: 'string' },
  client: { type: 'string', multiple: true },
  data: { type: 'boolean' },
  watch: { type: 'boolean' },
  example: { type: 'boolean' },
  host: { type: 'string' },
  port: { type: 'string' },
  answer: { type: 'string' },
  'lost-as': { type: 'string' },
  servers: { type: 'string' },
  'tick-time': { type: 'string' },
  'max-connections': { type: 'string' },
  script: { type: 'string' },
  check: { type: 'string', multiple: true },
  control: { type: 'string' },
  store: { type: 'string' },
  limit: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean', short: 'v' },
} as const;

export type Options = ReturnType<typeof parseArgs<{ options: typeof options; allowPositionals: true }>>['values'];

/** @throws {UsageError} */
export function parseCommandLine(args: string[]): { values: Options; positionals: string[] } {
  try {
    return parseArgs({ args, options, allowPositionals: true });
  } catch (error) {
    // Keeps Node's last line, without its advice on operands that start with a dash, which no command takes.
    const [message] = (error as Error).message.split('\n').at(-1)!.split('. To specify a positional');
    const { values, positionals } = parseArgs({ args, options, strict: false });
    const given = Object.keys(values);
    if (positionals[0] === 'watch' && args[1] === positionals[1] && !args.includes('--'))
      throw new UsageError(`${message}; put -- before your command, as in: zootrope watch -- node --inspect job.js`);
    if (given.includes('strict'))
      throw new UsageError("--strict was removed, because whatever wasn't tested fails by default; leave it out");
    const meant = didYouMean(given.find((name) => !Object.hasOwn(options, name)) ?? '', Object.keys(options));
    throw new UsageError(meant === undefined ? message : `${message}; did you mean --${meant}?`);
  }
}

/**
 * Parses `SCHEME:CREDENTIAL`, such as `digest:ana:secret`, from `--auth` or else from `$ZOOTROPE_AUTH`.
 * @throws {UsageError} without echoing the value, which may be a password.
 */
export function readAuth(option: string | undefined): PlainCredential[] {
  // Hides the command line from other users' process listings. Limitation: it is visible until this line runs.
  if (option !== undefined) process.title = 'zootrope';
  const text = option ?? process.env['ZOOTROPE_AUTH'] ?? '';
  if (text === '') return [];
  const [, scheme, auth] = /^(\w+):(.+)$/s.exec(text) ?? [];
  if (scheme === undefined || auth === undefined || (scheme === 'digest' && !auth.includes(':')))
    throw new UsageError('--auth and $ZOOTROPE_AUTH take SCHEME:CREDENTIAL, such as digest:USER:PASSWORD');
  return [{ scheme, auth }];
}

/** @throws {UsageError} */
export function readNumber(option: string, text: string, min: number, max: number): number {
  const value = Number(text);
  if (!/^\d+$/.test(text) || value < min || value > max)
    throw new UsageError(`--${option} takes a whole number from ${min} to ${max}, not "${text}"`);
  return value;
}

/** Parses `KNOB=VALUE`. @throws {UsageError} */
export function readSetting(text: string): [string, string] {
  const equals = text.indexOf('=');
  if (equals < 1) throw new UsageError(`--set takes KNOB=VALUE, not "${text}"`);
  return [text.slice(0, equals), text.slice(equals + 1)];
}

/** @throws {UsageError} if one of these options is given. */
export function refuse(options: Options, names: readonly (keyof Options)[], subject: string): void {
  const stray = names.find((name) => options[name] !== undefined);
  if (stray !== undefined) throw new UsageError(`--${stray} does not apply to ${subject}`);
}
