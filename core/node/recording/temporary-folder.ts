import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

/** Creates a private folder for `ZOOTROPE_RECORD`. It is in memory where the system offers that, because no line is late there. */
export function temporaryFolder(): string {
  try {
    return mkdtempSync('/dev/shm/zootrope-recording-');
  } catch {
    return mkdtempSync(join(tmpdir(), 'zootrope-recording-'));
  }
}
