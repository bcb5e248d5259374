import type { Catalog } from '../../core/fence/catalog.ts';
import { captionFrom } from '../../core/fence/figure-spec.ts';
import { traceRun } from '../../core/fence/trace-run.ts';
import { readTraceFile } from '../pages/trace/read-trace-file.ts';
import type { CaptionedView, ViewOrder } from './captioned-view.ts';
import { loadView, withSpec } from './load-view.ts';

/** Shows the run in the file that the attribute `trace` names. The export of `embed/trace-view.js`. */
export function traceView(order: ViewOrder, catalog: Catalog): Promise<CaptionedView> {
  const url = order.read('trace')!;
  return withSpec(order, async (spec) => {
    const stray = Object.keys(spec.settings).find((name) => !['view', 'machine', 'at', 'caption'].includes(name));
    if (stray) throw new Error(`a trace is a finished run, so it takes no "${stray}"`);
    const run = await download(url)
      .then(async (file) => traceRun(catalog, await readTraceFile(file)))
      .catch((error: unknown) => {
        throw new Error(`${url} can’t be opened: ${(error as Error).message}`);
      });
    return { ...(await loadView(spec, run, order)), caption: captionFrom(spec, run.title, run.lead) };
  });
}

async function download(url: string): Promise<Blob> {
  const response = await fetch(url);
  if (!response.ok) throw new Error(`the server answered with ${response.status}`);
  return response.blob();
}
