import { mkdtempSync, readdirSync, readlinkSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { processState } from './process-state.ts';

/**
 * Creates a private folder for `ZOOTROPE_RECORD`. It is in memory where the system offers that, because no line is late there.
 * Its name has this process's id, so that a later call can remove the folder if this process is killed.
 */
export function temporaryFolder(): string {
  try {
    return folderIn('/dev/shm');
  } catch {
    return folderIn(tmpdir());
  }
}

function folderIn(parent: string): string {
  const prefix = `zootrope-recording-${pidNamespace()}-`;
  const folder = mkdtempSync(join(parent, `${prefix}${process.pid}-`));
  try {
    for (const name of readdirSync(parent)) {
      const owner = name.startsWith(prefix) ? Number.parseInt(name.slice(prefix.length)) : 0;
      if (owner > 0 && processState(owner) === 'gone') removeIfAllowed(join(parent, name));
    }
  } catch {
    // A parent that can't be listed is still good for recording.
  }
  return folder;
}

function removeIfAllowed(folder: string): void {
  try {
    rmSync(folder, { recursive: true, force: true });
  } catch {
    // It belongs to another user.
  }
}

/** Containers may share /dev/shm, but a process id of one container says nothing in another. */
function pidNamespace(): string {
  try {
    return readlinkSync('/proc/self/ns/pid').replaceAll(/\D/g, '');
  } catch {
    return '0';
  }
}
