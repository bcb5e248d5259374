/** `zootrope serve FILE.txt`. Loaded lazily, because an ensemble doesn't need the language. */
import { readSeed } from '../../../lessons/kit/choose.ts';
import { CallsTextError } from '../../authoring/language/own-code/parse-calls.ts';
import type { TestService, TestServiceOptions } from '../calls/service/test-service.ts';
import { isLostAs } from '../calls/virtual/options.ts';
import { openService } from '../calls/start-service.ts';
import { locationOf, readText } from '../docs/text-file.ts';
import type { Controlled } from '../serve/trial/control-port.ts';
import type { TestFault } from '../serve/trial/outcome.ts';
import { writeErr, writeOut } from '../wire/terminal.ts';
import { UsageError } from '../../text/usage-error.ts';
import { exitStatusOf, holdsUnless, wordsOf } from '../../text/verdict.ts';
import { whenToldToStop } from './exit-status.ts';
import { listening, openControlPort } from './listening.ts';
import { readNumber, type Options } from './options.ts';
import { saveText } from './out-file.ts';

export async function serveText(file: string, options: Options, control: number | undefined): Promise<number> {
  const settings = readSettings(options);
  const text = await readText(file);
  const { service, review } = await listening('port', () =>
    openService(text, settings, { hasLocalCallers: false }),
  ).catch((error: unknown) => {
    if (!(error instanceof CallsTextError)) throw error;
    throw new UsageError(`${locationOf(file).file}:${error.line}: ${error.reason}`);
  });
  const controller = await openControlPort(control, controlsOf(service), service.close);
  const told = whenToldToStop('fails');
  const { url } = service;
  const { json, out } = options;
  writeOut(`${json ? JSON.stringify({ url, pid: process.pid, control: controller?.url }) : url}\n`);
  const where = controller ? `; faults: ${controller.url}` : '';
  writeErr(`zootrope: a simulated HTTP service; Ctrl-C ends it and prints the verdict${where}\n`);
  await Promise.race([told, controller?.stopped ?? told]);
  await Promise.all([service.close(), controller?.close()]);
  const { result, gaps } = await review();
  // A text without `expect` needs only its faults to hit, and no harm to be seen.
  const verdict =
    result.status === 'unknown' ? holdsUnless(gaps, 'The scenario expects nothing, and no harm was seen.') : undefined;
  const words = verdict ? wordsOf(verdict) : `${result.holds ? 'Holds. ' : ''}${result.why}`;
  const summary = `${result.story}\n\n${words}`.replace(/^\n+/, '');
  writeOut(`${json ? JSON.stringify(result) : summary}\n`);
  if (out !== undefined) saveText(out, out.endsWith('.ndjson') ? result.trace : result.figure());
  return exitStatusOf(verdict ?? result);
}

function controlsOf({ fault, verdict, close }: TestService): Controlled {
  const faults: TestFault[] = [];
  return {
    addFaults: async (text) => void faults.push(await fault(text)),
    async heal() {
      await Promise.all(faults.splice(0).map(({ heal }) => heal()));
    },
    state: verdict,
    finish: close,
  };
}

function readSettings({ port = '0', seed, answer, 'lost-as': lostAs = 'silence', out }: Options): TestServiceOptions {
  if (!isLostAs(lostAs)) throw new UsageError(`--lost-as takes silence, reset, stall or cut, not "${lostAs}"`);
  if (out !== undefined && !/\.(html|ndjson)$/.test(out))
    throw new UsageError(`--out takes a .html or .ndjson file, not "${out}"`);
  return {
    port: readNumber('port', port, 0, 65_535),
    seed: seed === undefined ? undefined : readSeed(seed),
    answer: answer === undefined ? undefined : readAnswer(answer),
    lostAs,
  };
}

function readAnswer(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    throw new UsageError(`--answer takes JSON, such as '{"paid":true}'`);
  }
}
