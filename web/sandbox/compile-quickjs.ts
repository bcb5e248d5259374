import wasmUrl from '@jitl/quickjs-wasmfile-release-sync/wasm?url';
import { gunzip } from '../gunzip.ts';

/** Not `compileStreaming`, which depends on the host's content type. */
export async function compileQuickJs(): Promise<WebAssembly.Module> {
  const response = await fetch(wasmUrl).catch(() => undefined);
  if (!response?.ok) throw new Error('the download failed');
  const bytes = await (await gunzip(response)).arrayBuffer();
  try {
    return await WebAssembly.compile(bytes);
  } catch (cause) {
    throw new Error('WebAssembly isn’t allowed here', { cause });
  }
}
