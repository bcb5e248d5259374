import { parseArgs, type ParseArgsConfig } from 'node:util';
import { didYouMean } from '../../text/did-you-mean.ts';
import type { PlainCredential } from '../live/ensemble-sandbox.ts';
import { UsageError } from '../../text/usage-error.ts';
import { type FlagName, flags, type FlagTable } from './flags.ts';

type OneValue<Row> = Row extends { value: string } ? string : boolean;
type FlagValue<Row> = Row extends { multiple: true } ? OneValue<Row>[] : OneValue<Row>;

/** The values of the flags on a command line. */
export type Options = { [Name in FlagName]?: FlagValue<FlagTable[Name]> | undefined };

/** The flags of all commands, for `parseArgs`. Each command rejects those that it doesn't take. */
const options: ParseArgsConfig['options'] & object = Object.fromEntries(
  flags.map(([name, { value, multiple = false, short }]) => [
    name,
    { type: value === undefined ? 'boolean' : 'string', multiple, ...(short !== undefined && { short }) },
  ]),
);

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

/** Parses `NAME=VALUE`. @throws {UsageError} */
export function readSetting(text: string): [string, string] {
  const equals = text.indexOf('=');
  if (equals < 1) throw new UsageError(`--set takes NAME=VALUE, not "${text}"`);
  return [text.slice(0, equals), text.slice(equals + 1)];
}

/** @throws {UsageError} if one of these options is given. */
export function refuse(options: Options, names: readonly (keyof Options)[], subject: string): void {
  const stray = names.find((name) => options[name] !== undefined);
  if (stray !== undefined) throw new UsageError(`--${stray} does not apply to ${subject}`);
}
