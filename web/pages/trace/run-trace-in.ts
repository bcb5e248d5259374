import { decodeText } from '../../../core/text/decode.ts';
import type { FileSelection } from '../incident/file-selection.ts';

/** @returns the only file, if it starts like the trace of a run. An older client's trace has neither a lesson nor a cast, and belongs to an incident. */
export async function runTraceIn({ files: [only, ...others] }: FileSelection): Promise<File | undefined> {
  if (!only || others.length > 0) return undefined;
  // The incident's reader reports a file that can't be read.
  const head = await only.blob
    .slice(0, 4096)
    .arrayBuffer()
    .catch(() => new ArrayBuffer(0));
  const header = /^\s*\{(?=.*"schema"\s*:\s*"zootrope-trace").*("lesson"\s*:\s*"[^"]|"cast"\s*:\s*\{)/;
  return header.test(decodeText(new Uint8Array(head))) ? new File([only.blob], only.name) : undefined;
}
