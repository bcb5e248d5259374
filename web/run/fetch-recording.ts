import { gunzip } from '../gunzip.ts';
import { fromColumns } from '../number-columns.ts';

/** @returns the recording's text. @throws when it cannot be loaded. */
export async function fetchRecording(url: string, signal: AbortSignal | null = null): Promise<string> {
  const response = await fetch(url, { signal });
  if (!response.ok) throw new Error(`the recording could not be loaded (${response.status})`);
  return fromColumns(await (await gunzip(response)).text());
}
