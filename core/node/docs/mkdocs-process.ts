/**
 * Finds and draws fences for core/node/mkdocs_hook.py, which starts this once for all pages. Each line of standard input is a
 * request in JSON, and gets one line in reply. Warnings go to standard error.
 */
import { createInterface } from 'node:readline';
import { checkTracedPage } from './built-page.ts';
import { checkOpeningLine, FenceError, fenceMarkup, type FenceOptions } from './fence-figure.ts';
import { fenceFlaw, fenceKind, scanFences, type Fence } from './fences.ts';
import { type SourceLine, textOf } from './includes/source-lines.ts';
import type { PageSyntax } from './markdown.ts';
import { pictureUnder } from './picture-line.ts';

interface FoundFence extends Fence {
  /** What follows its opening mark. */
  info: string;
  /** False if it is misnamed. */
  isFigure: boolean;
  /** Whether a figure goes unchecked because of its opening line. */
  hidesFigure: boolean;
  /** Its indentation may make it a part of a code sample. Only MkDocs can tell, since that depends on its extensions. */
  mayBeSample: boolean;
  /** The line of the picture that `check --draw` has put under it, from 0. */
  picture: number | undefined;
}

interface DrawRequest {
  fence: FoundFence;
  /** The file that has its opening line. */
  file: string;
  origins: string[];
  options: FenceOptions;
}

interface CheckRequest {
  file: string;
  /** The page's lines, with its snippets included. */
  lines: SourceLine[];
  options: FenceOptions;
}

interface Reply {
  html?: string | undefined;
  error?: string;
  /** The files that were read, for `mkdocs serve` to watch. */
  files: string[];
}

/** @param page with its snippets included. */
function findFences(page: string): FoundFence[] {
  const lines = page.split('\n');
  function fencesFor(syntax: PageSyntax): Fence[] {
    const { fences, flawed } = scanFences(page, syntax);
    return [...fences, ...flawed];
  }
  const certain = fencesFor('markdown');
  const found: FoundFence[] = [];
  // Like SuperFences, MDX takes a fence at any indentation.
  for (const fence of [...certain, ...fencesFor('mdx')]) {
    if (found.some(({ line, lastLine }) => line - 1 <= fence.lastLine && fence.line - 1 <= lastLine)) continue;
    const info = lines[fence.line - 2]!.slice(fence.before.length).replace(/^(`+|~+)/, '');
    const kind = fenceKind(info, fence.text);
    found.push({
      ...fence,
      info,
      isFigure: kind !== undefined,
      hidesFigure: fenceFlaw(info, fence.text, kind)?.hidesFigure ?? false,
      mayBeSample: !certain.includes(fence),
      picture: pictureUnder(lines, fence)?.at,
    });
  }
  return found;
}

function replyOf(work: (onFile: (file: string) => void) => string | undefined): Reply {
  const files: string[] = [];
  try {
    return { html: work((file) => files.push(file)), files };
  } catch (error) {
    if (!(error instanceof FenceError)) throw error;
    return { error: error.message, files };
  }
}

function drawFence({ fence: { info, text, line }, file, origins, options }: DrawRequest): Reply {
  return replyOf((onFile) => {
    const at = { file, firstLine: line, origins, kind: fenceKind(info, text), onFile };
    checkOpeningLine(info, text, at, options);
    return at.kind && fenceMarkup(text, at, options);
  });
}

/** The paths in a fence are relative to the file that has its opening line. */
function checkPage({ file, lines, options }: CheckRequest): Reply {
  const fileOf = ({ line }: Fence): string => lines[line - 2]!.file;
  const page = { text: textOf(lines), file, sources: () => lines, fileOf };
  return replyOf((onFile) => {
    checkTracedPage(page, { ...options, onFile });
    return undefined;
  });
}

for await (const line of createInterface(process.stdin)) {
  const request = JSON.parse(line) as DrawRequest | CheckRequest | { page: string };
  const reply =
    'page' in request ? findFences(request.page) : 'lines' in request ? checkPage(request) : drawFence(request);
  process.stdout.write(`${JSON.stringify(reply)}\n`);
}
