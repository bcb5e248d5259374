import { isIP } from 'node:net';
import { serverNames } from '../../simulator/scenario/faults.ts';
import { serve, serverCounts, tickTimeRangeMs, type ServeSettings } from '../serve/serve.ts';
import { controlsOf } from '../serve/trial/control-port.ts';
import { largestScriptMb, readScript } from '../serve/trial/fault-script.ts';
import { startTrial, type Trial } from '../serve/trial/trial.ts';
import { fileBytes, exactText } from '../wire/file-lines.ts';
import { writeErr, writeOut } from '../wire/terminal.ts';
import { asUsage, UsageError } from '../../text/usage-error.ts';
import { whenToldToStop } from './exit-status.ts';
import { flagsIn, flagsOf } from './flags.ts';
import { listening, openControlPort } from './listening.ts';
import { type Options, readNumber } from './options.ts';
import { reportTrial } from './report-trial.ts';
import { readClaim } from '../serve/trial/claim.ts';

/** `zootrope serve` */
export async function serveCommand(operands: string[], options: Options): Promise<number> {
  checkForm(operands, options);
  const control = options.control === undefined ? undefined : readNumber('control', options.control, 0, 65_535);
  if (operands[0] !== undefined) return (await import('./serve-text.ts')).serveText(operands[0], options, control);
  const settings = readSettings(options);
  const { script, check, out } = options;
  const isTrial = [script, check, control, out].some((option) => option !== undefined);
  const trial = isTrial ? await startScriptedTrial(settings, options) : undefined;
  const { connectString, servers, stop } = trial ?? (await listening('port', () => serve(settings), settings.host));
  const controller =
    trial && (await openControlPort(control, controlsOf(trial, whyNoTurns(options)), stop, settings.host));
  const told = whenToldToStop('fails');
  const { tickTimeMs } = settings;
  const about = { connectString, servers, tickTimeMs, pid: process.pid, control: controller?.url };
  writeOut(`${options.json ? JSON.stringify(about) : connectString}\n`);
  if (!isLoopback(settings.host)) writeErr(`zootrope: anyone who can reach ${settings.host} can use it\n`);
  const many = settings.servers === 1 ? 'one server' : `${settings.servers} servers`;
  const where = controller ? `; faults: ${controller.url}` : '';
  writeErr(`zootrope: a simulated ZooKeeper, ${many}, in memory only; Ctrl-C ends it${where}\n`);
  await Promise.race([told, ...(controller ? [controller.stopped] : [])]);
  try {
    return trial ? reportTrial(trial, options) : 0;
  } finally {
    await Promise.all([stop(), controller?.close()]);
  }
}

/** Under `zooServer`, each test has its own checks, faults and pictures, so these flags would be ignored. */
function whyNoTurns(options: Options): string | undefined {
  const instead = {
    check: 'set zooOptions: { check }',
    script: 'call zoo.fault() in each test',
    out: 'see the attachments of a failed test',
  };
  const flag = (['check', 'script', 'out'] as const).find((name) => options[name] !== undefined);
  return flag && `"zootrope serve --${flag}" doesn’t work with zooServer; remove --${flag}, and ${instead[flag]}`;
}

function startScriptedTrial(settings: ServeSettings, { script, check: claims = [] }: Options): Promise<Trial> {
  const text = script === undefined ? '' : exactText(script, fileBytes(script, largestScriptMb));
  const faults = readScript(text, script ?? '', serverNames(settings.servers));
  if (script !== undefined && faults.length === 0) writeErr(`zootrope: ${script} has no faults\n`);
  for (const claim of claims) asUsage('--check: ', () => readClaim(claim));
  return listening('port', () => startTrial(settings, { faults, claims }), settings.host);
}

function checkForm([file, extra]: string[], options: Options): void {
  if (extra !== undefined) throw new UsageError(`"serve" takes one scenario, and was also given "${extra}"`);
  if (/^\d+$/.test(file ?? '')) throw new UsageError(`"serve" takes a scenario; for a port, write --port ${file}`);
  const taken = file === undefined ? flagsIn('serve', 'serve/ensemble', 'serve/test') : flagsIn('serve', 'serve/http');
  const stray = flagsOf('serve').find((flag) => options[flag] !== undefined && !taken.includes(flag));
  const form = file === undefined ? '"serve FILE.txt"' : 'a simulated ZooKeeper, not to the service of a scenario';
  if (stray) throw new UsageError(`--${stray} applies only to ${form}`);
}

function readSettings(options: Options): ServeSettings {
  const servers = serverCounts.find((count) => String(count) === (options.servers ?? '1'));
  if (servers === undefined) throw new UsageError(`--servers takes 1, 3 or 5, not "${options.servers}"`);
  return {
    servers,
    host: options.host ?? '127.0.0.1',
    port: readNumber('port', options.port ?? '2181', 0, 65_535 - (servers - 1)),
    tickTimeMs: readNumber('tick-time', options['tick-time'] ?? '2000', ...tickTimeRangeMs),
    maxConnections: readNumber('max-connections', options['max-connections'] ?? '0', 0, 1_000_000),
  };
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || (isIP(host) === 4 && host.startsWith('127.'));
}
