import { randomUUID } from 'node:crypto';
import { closeSync, openSync, unlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { EntryStore } from '../../incidents/archive/stored-file.ts';
import { UsageError } from '../../text/usage-error.ts';
import { chunksOf } from './find-files.ts';

/**
 * Keeps the entries of archives one after another in a single temporary file. The file is unlinked before anything is
 * written to it, so the system frees it however the process ends. A signal handler could not do that: reading logs is
 * synchronous, and would make Ctrl-C wait.
 */
export function temporaryStore(): { store: EntryStore; close: () => void } {
  let descriptor: number | undefined;
  let size = 0;

  function append(chunk: Uint8Array): void {
    try {
      descriptor ??= openUnlinked();
      writeFileSync(descriptor, chunk);
      size += chunk.length;
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      throw new UsageError(
        `cannot unpack into ${tmpdir()} (${code}); set TMPDIR to a writable folder with enough room`,
      );
    }
  }

  return {
    async store(content) {
      const start = size;
      for await (const chunk of content) append(chunk);
      const bytes = size - start;
      return {
        bytes,
        chunks: (from = 0, to = bytes) => chunksOf(descriptor!, start + from, start + Math.min(to, bytes)),
      };
    },
    close(): void {
      if (descriptor !== undefined) closeSync(descriptor);
    },
  };
}

function openUnlinked(): number {
  const path = join(tmpdir(), `zootrope-${randomUUID()}`);
  const descriptor = openSync(path, 'wx+', 0o600);
  unlinkSync(path);
  return descriptor;
}
