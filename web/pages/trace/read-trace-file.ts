import { decodeText } from '../../../core/text/decode.ts';
import { readTrace } from '../../../core/trace/ndjson.ts';
import type { Trace } from '../../../core/trace/record.ts';
import { largestTraceBytes } from './largest-trace.ts';

/** @throws with a clause that says what is wrong with the file. */
export async function readTraceFile(file: Blob): Promise<Trace> {
  if (file.size > largestTraceBytes)
    throw new Error(`it is larger than ${largestTraceBytes / 1e6} MB; zootrope check reads a trace of any size`);
  return readTrace(decodeText(new Uint8Array(await file.arrayBuffer())));
}
