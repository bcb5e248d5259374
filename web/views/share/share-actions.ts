import { svgOf } from '../../../core/frame/figure/svg.ts';
import { formatAddress, type RunAddress } from '../../address/address.ts';
import { frameOf, snippetOf } from '../../embed/snippet.ts';
import { copyText } from '../../storage/clipboard.ts';
import { requestFigure, saveOnce } from '../../run/runner.ts';
import { download, pngOf } from './download.ts';

/** The actions of Share.svelte's menu, by id. Each resolves to a confirmation for the reader. */
export const shareActions: Record<string, (run: RunAddress) => Promise<string>> = {
  link: copyLink,
  svg: copySvg,
  png: savePng,
  ndjson: saveTrace,
  embed: copySnippet,
  messages: copyMessages,
};

async function copyLink(run: RunAddress): Promise<string> {
  await copyText(new URL(formatAddress(run), location.href).href);
  return 'Link copied';
}

async function copySvg(run: RunAddress): Promise<string> {
  await copyText(await picture(run));
  return 'SVG copied';
}

async function savePng(run: RunAddress): Promise<string> {
  download(`${nameOf(run)}.png`, await pngOf(await picture(run, 'light')), 'image/png');
  return 'PNG saved';
}

async function saveTrace(run: RunAddress): Promise<string> {
  const ndjson = await saveOnce(run);
  download(`${nameOf(run)}.ndjson`, ndjson, 'application/x-ndjson');
  return 'Trace saved';
}

async function copySnippet(run: RunAddress): Promise<string> {
  const { baseURI: site } = document;
  await copyText(run.lesson.isStory ? snippetOf(run, await requestFigure(run), site) : frameOf(run, 'figure', site));
  return 'Code copied';
}

async function copyMessages(run: RunAddress): Promise<string> {
  await copyText(frameOf(run, 'messages', document.baseURI));
  return 'Code copied';
}

/** @param theme follows the viewer's preference by default. */
async function picture(run: RunAddress, theme?: 'light'): Promise<string> {
  const title = `${run.lesson.title}: ${run.variant.title}`;
  return svgOf(await requestFigure(run), { width: 800, height: 380, title, ...(theme && { theme }) });
}

function nameOf({ lesson, variant, seed }: RunAddress): string {
  return `${lesson.id.replace('/', '-')}-${variant.id}-${seed}`;
}
