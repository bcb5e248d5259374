/** @returns the content of a file that the build gzips. */
export async function gunzip(response: Response): Promise<Response> {
  const file = await response.blob();
  // The dev server sends it plain. Some hosts send a .gz file with Content-Encoding, and then the browser has unpacked it.
  const [first, second] = new Uint8Array(await file.slice(0, 2).arrayBuffer());
  const isGzip = first === 0x1f && second === 0x8b;
  return new Response(isGzip ? file.stream().pipeThrough(new DecompressionStream('gzip')) : file);
}
