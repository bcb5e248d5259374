import { decoderFor } from '../../text/decode.ts';
import { editLines, type LineEdit } from '../docs/page-lines.ts';
import { updateFile } from './update-file.ts';

/**
 * Edits a page, and keeps its encoding, byte order mark and line endings.
 *
 * @param bytes the page as it was read.
 * @returns the page as it is now.
 * @throws {ChangedFileError} if it has been saved since it was read.
 */
export function editPage(file: string, bytes: Buffer, edits: readonly LineEdit[]): Buffer {
  if (edits.length === 0) return bytes;
  const { encoding } = decoderFor(bytes);
  // Node has only the little-endian form of UTF-16.
  const native = encoding === 'utf-8' ? 'utf8' : 'utf16le';
  const reordered = (buffer: Buffer): Buffer => (encoding === 'utf-16be' ? Buffer.from(buffer).swap16() : buffer);
  const page = reordered(bytes).toString(native);
  const edited = reordered(Buffer.from(editLines(page, edits), native));
  updateFile(file, edited, bytes);
  return edited;
}
