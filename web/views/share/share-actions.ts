import { svgOf } from '../../../core/pictures/timeline/timeline-svg.ts';
import { formatAddress, type RunAddress } from '../../address/address.ts';
import { frameOf, snippetOf } from '../../embed/snippet.ts';
import { copyText } from '../../storage/clipboard.ts';
import { requestFigure, saveOnce } from '../../run/runner.ts';
import { download, pngOf } from './download.ts';
import { runTitle } from '../../../lessons/kit/run-title.ts';

/** The actions of Share.svelte's menu, by id. Each resolves to a confirmation for the reader. */
export const shareActions: Record<string, (run: RunAddress) => Promise<string>> = {
  async link(run) {
    await copyText(new URL(formatAddress(run), location.href).href);
    return 'Link copied';
  },
  async svg(run) {
    await copyText(await picture(run));
    return 'SVG copied';
  },
  async png(run) {
    download(`${nameOf(run)}.png`, await pngOf(await picture(run, 'light')), 'image/png');
    return 'PNG saved';
  },
  async ndjson(run) {
    download(`${nameOf(run)}.ndjson`, await saveOnce(run), 'application/x-ndjson');
    return 'Trace saved';
  },
  async embed(run) {
    await copyText(await embedCode(run, document.baseURI));
    return 'Code copied';
  },
  async messages(run) {
    await copyText(frameOf(run, 'messages', document.baseURI));
    return 'Code copied';
  },
};

async function embedCode(run: RunAddress, site: string): Promise<string> {
  if (run.lesson.isPrimer) return (await import('../../embed/primer-snippet.ts')).primerSnippet(run, site);
  return run.lesson.isStory ? snippetOf(run, await requestFigure(run), site) : frameOf(run, 'figure', site);
}

/** @param theme follows the viewer's preference by default. */
async function picture(run: RunAddress, theme?: 'light'): Promise<string> {
  const title = runTitle(run.lesson, run);
  return svgOf(await requestFigure(run), { width: 800, height: 380, explains: true, title, ...(theme && { theme }) });
}

function nameOf({ lesson, variant, seed }: RunAddress): string {
  return `${lesson.id.replace('/', '-')}-${variant.id}-${seed}`;
}
