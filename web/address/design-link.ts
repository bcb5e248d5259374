/**
 * Links that carry a design: `write-design.html#design=1.eJx…`. In format 1, the part after the dot is the code in UTF-8, compressed
 * with zlib (RFC 1950), in unpadded base64url. zlib's checksum catches a link that was cut or altered. A new format needs a new number.
 */

/** Well above what a design may have, so that one that is too long can still be shared. Never lower it. */
export const maxLinkedCharacters = 100_000;

type LinkedDesign = { code: string } | { problem: string };

const damaged = { problem: 'This link is damaged or incomplete. Ask for it again, and copy all of it.' };
const tooNew = { problem: 'This link needs a newer version of Zootrope.' };
const tooLong = {
  problem: `This link is too large: it holds more than ${maxLinkedCharacters.toLocaleString('en')} characters of code.`,
};

export async function designFragment(code: string): Promise<string> {
  const compressed = new Blob([code]).stream().pipeThrough(new CompressionStream('deflate'));
  const bytes = new Uint8Array(await new Response(compressed).arrayBuffer());
  const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
  return `#design=1.${base64.replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')}`;
}

/** @returns undefined if the link has no design. */
export async function designIn(hash: string): Promise<LinkedDesign | undefined> {
  const value = new URLSearchParams(hash.slice(1)).get('design');
  if (value === null) return undefined;
  // Punctuation that a chat has taken for part of the link is ignored.
  const [, format, data] = /^([1-9]\d*)\.([\w-]+)/.exec(value) ?? [];
  if (data === undefined) return damaged;
  return format === '1' ? unpack(data).catch(() => damaged) : tooNew;
}

/** A chunk can grow a thousandfold before its size can be checked. */
const chunkBytes = 1024;

async function unpack(data: string): Promise<LinkedDesign> {
  const bytes = Uint8Array.from(atob(data.replaceAll('-', '+').replaceAll('_', '/')), (byte) => byte.charCodeAt(0));
  const chunks = new ReadableStream<BufferSource>({
    start(stream) {
      for (let at = 0; at < bytes.length; at += chunkBytes) stream.enqueue(bytes.subarray(at, at + chunkBytes));
      stream.close();
    },
  });
  const reader = chunks
    .pipeThrough(new DecompressionStream('deflate'))
    .pipeThrough(new TextDecoderStream())
    .getReader();
  let code = '';
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    code += next.value;
    if (code.length > maxLinkedCharacters) return tooLong;
  }
  return { code };
}
