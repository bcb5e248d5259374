import { debuggedRecording } from '../../../core/embedding/fence/recorded-run.ts';
import type { Trace } from '../../../core/trace/record.ts';
import type { OpenedTrace } from './opened-trace.ts';

/** Opens a trace that was recorded in running programs. It has no scenario, so its cast stands in that place. */
export function readRecording(trace: Trace): OpenedTrace {
  const { header } = trace;
  const source = Object.entries(header.cast ?? {})
    .map(([address, { input }]) => `${address} ${JSON.stringify(input, null, 2)}`)
    .join('\n');
  return {
    header,
    title: 'The machines and their settings',
    source,
    link: undefined,
    recorded: debuggedRecording(trace),
  };
}
