import { statSync } from 'node:fs';
import { settingIn } from '../../../lessons/kit/element/settings.ts';
import type { Diagram } from '../../pictures/frame/chart/diagram.ts';
import { svgFile, timelineDrawing } from '../../pictures/frame/figure/in-page.ts';
import { markupOf } from '../../pictures/frame/figure/svg.ts';
import { isHeader, readTrace, TraceError } from '../../trace/ndjson.ts';
import { steppablePage } from '../docs/steppable-page.ts';
import { lessonWithEnding } from '../../embedding/fence/ending-settings.ts';
import { readAt } from '../../embedding/fence/read-at.ts';
import type { ResolvedRun } from '../../embedding/fence/resolved-run.ts';
import { readView } from '../../embedding/fence/view-request.ts';
import { mermaidOf, resolveRun, staticEnding, staticView } from '../views/index.ts';
import { catalog, lessonIds } from '../views/package-data.ts';
import { primerNamed } from '../../embedding/fence/primer-runs.ts';
import { fileBytes, fileLines, fileText, withFileErrors } from '../wire/file-lines.ts';
import { writeOut } from '../wire/terminal.ts';
import { asUsage, UsageError } from '../../text/usage-error.ts';
import type { PlayedFence } from './fence-at-line.ts';
import { isText } from './is-text.ts';
import { machineFile } from '../../embedding/fence/machine-file.ts';
import { type Options, readSetting, refuse } from './options.ts';
import { type FigureFormat, readFormat } from './figure-format.ts';
import { renderSequence } from './render-sequence.ts';
import { saveText } from './out-file.ts';
import { withProgress } from './progress.ts';
import { simulateShowing } from './simulate-showing.ts';

const largestTraceMb = 200;

/** `zootrope figure LESSON[/VARIANT]`, a text, a design, a trace, a machine, or a page with texts in it */
export async function figure([what, ...more]: string[], options: Options): Promise<number> {
  const { line, machine } = options;
  if ((what ?? machine) === undefined || more.length > 0)
    throw new UsageError('"figure" takes one lesson: zootrope figure LESSON[/VARIANT]');
  if (what === undefined)
    refuse(options, ['seed', 'set', 'decide', 'at', 'line', 'page', 'run-modules'], 'a machine without a run');
  else if (line !== undefined || (isPage(what, options) && asksForPicture(options)))
    return figureOfFence(await (await import('./fence-at-line.ts')).fenceAtLine(what, options), options);
  else if (isPage(what, options)) {
    refuse(options, ['seed', 'set', 'decide'], 'a page; write it in the fence');
    return (await import('./pages.ts')).figuresInPage(what, options);
  }
  if (what !== undefined && options.view === 'ending') return figureOfEnding(what, options);
  const format = readFormat(options);
  const usual = primerNamed(catalog, what?.split('/')[0]) ? 'stage' : 'timeline';
  const view = readView(options, format === 'mermaid' ? 'messages' : usual);
  const own = what === undefined && machineFile(machine);
  if (own) {
    const { loadDiagram } = await import('../own-machine/load-diagram.ts');
    return figureOfOwn(loadDiagram({ ...own, name: own.file }), options);
  }
  const run = what === undefined ? undefined : await runOf(what, options);
  if (what !== undefined && !run) return 2;
  if (run && 'options' in run) return figureOfFence(run, options);
  return output(render(run, format, { ...options, view }), options);
}

function isPage(file: string, { page }: Options): boolean {
  return page !== undefined || /\.(md|mdx|markdown)$/i.test(file);
}

/** `--out FILE.html` alone doesn't count: it writes the whole page, with its figures as HTML. */
function asksForPicture(options: Options): boolean {
  const pictureOptions = ['view', 'machine', 'format', 'full-size', 'narrow', 'at'] as const;
  return /\.(svg|mmd)$/.test(options.out ?? '') || pictureOptions.some((name) => options[name] !== undefined);
}

async function figureOfOwn(diagram: Diagram, options: Options): Promise<number> {
  refuse(options, ['narrow', 'at'], 'your own machine');
  const { renderDiagram } = await import('./render-diagram.ts');
  return output(await renderDiagram(diagram, readFormat(options)), options);
}

function figureOfEnding(name: string, options: Options, heading?: string): number {
  refuse(
    options,
    ['seed', 'set', 'decide', 'at', 'machine', 'full-size'],
    'the view "ending", which shows the lesson\'s own runs',
  );
  const format = readFormat(options);
  if (format === 'mermaid') throw new UsageError('Mermaid can\'t show the view "ending"; use --format svg or html');
  if (format === 'html') refuse(options, ['narrow'], 'anything but an SVG');
  const id = asUsage('', () => lessonWithEnding(name, lessonIds));
  const view = staticEnding(id, options, heading);
  return output(format === 'html' ? steppablePage(view, heading) : `${markupOf(view.draw(0, 'file'))}\n`, options);
}

function figureOfDesign(
  { sequence, caption }: NonNullable<PlayedFence['design']>,
  own: Options,
  given: Options,
): number {
  refuse(given, ['seed', 'set', 'decide'], 'a design; change its code instead');
  const otherViews = ['machine', 'full-size', ...(given.view === 'messages' ? [] : (['view'] as const))] as const;
  refuse(given, otherViews, 'a design, which is always drawn as a sequence diagram');
  const format = readFormat(given);
  if (format !== 'svg') refuse(given, ['narrow'], 'anything but an SVG');
  if (format === 'mermaid') refuse(given, ['at'], 'a design in Mermaid; crop it with show(from, to)');
  return output(renderSequence(sequence, format, { ...own, ...given }, caption), given);
}

/** The command's options override the fence's settings. */
async function figureOfFence(
  { run, diagram, ending, design, options: own }: PlayedFence,
  given: Options,
): Promise<number> {
  if (design) return figureOfDesign(design, own, given);
  refuse(given, ['seed', 'set', 'decide'], 'a fence; write it there');
  if (given.view !== undefined && (given.view === 'ending') !== (ending !== undefined))
    throw new UsageError('--view can\'t change a fence to or from "ending"; name its lesson instead of the file');
  if (ending) return figureOfEnding(ending.lesson, given, ending.heading);
  if (diagram) {
    refuse(given, ['view', 'machine'], 'a fence with your own machine');
    return figureOfOwn(diagram, given);
  }
  const format = readFormat(given);
  const options = { ...((given.view ?? given.machine) === undefined ? own : { at: own.at }), ...given };
  const view = readView(options, format === 'mermaid' ? 'messages' : 'timeline');
  // Mermaid's state diagram shows no moment.
  const { at } = format === 'mermaid' && view === 'statechart' ? given : options;
  return output(render(run, format, { ...options, view, at }), given);
}

function output(text: string, { out }: Options): number {
  if (out === undefined) writeOut(text);
  else saveText(out, text);
  return 0;
}

/** A text may have a fence's settings. @returns undefined for a text with errors, after printing them. */
async function runOf(what: string, options: Options): Promise<ResolvedRun | PlayedFence | undefined> {
  const { seed, set = [], decide } = options;
  const changes = { seed, set: set.map(readSetting), decide };
  if (!(await isText(what)))
    return withProgress((bar) => resolveRun({ lesson: what, ...changes, simulate: simulateShowing(bar) }));
  if (isTraceFile(what)) {
    const trace = asUsage(`${what}, `, () => readTrace(fileText(what, fileBytes(what, largestTraceMb))), TraceError);
    if (trace.header.design) return (await import('./design-trace.ts')).playDesignTrace(what, trace);
    return asUsage(`${what}: `, () => resolveRun({ trace, ...changes }), UsageError);
  }
  const { isDesign, locationOf, readContent, readFigureText } = await import('../docs/text-file.ts');
  const content = await readContent(what);
  if (isDesign(what, content)) return (await import('./fence-at-line.ts')).playDesign(content, locationOf(what));
  const source = await readFigureText(what, content);
  if (source.split('\n').some(settingIn))
    return (await import('./fence-at-line.ts')).playFence(source, locationOf(what), options);
  const text = (await import('./texts.ts')).playTextFile(what, source, seed);
  return text && resolveRun({ text, ...changes });
}

/** A pipe can be read only once, so it is taken for a text. */
function isTraceFile(file: string): boolean {
  if (file === '-' || !withFileErrors(file, () => statSync(file)).isFile()) return false;
  for (const { text } of fileLines(file)) return isHeader(text);
  return false;
}

function render(run: ResolvedRun | undefined, format: FigureFormat, options: Options): string {
  if (format !== 'mermaid' || options.view !== 'statechart')
    refuse(options, ['full-size'], "anything but Mermaid's statechart");
  if (format !== 'svg') refuse(options, ['narrow'], 'anything but an SVG');
  if (format === 'mermaid') return `${mermaidOf(run, options)}\n`;
  if (format === 'html') return steppablePage(staticView(run, options), run?.lead);
  // A timeline needs no stage, which takes long to build for a large trace.
  if (run && options.view === 'timeline') {
    const { title, heading, figure } = run;
    const nowMs = options.at === undefined ? figure.endMs : readAt(options.at, run, figure.endMs);
    const drawing = timelineDrawing(figure, options.narrow ? 'narrow' : 'wide', nowMs);
    return `${markupOf(svgFile(drawing, { title, heading }))}\n`;
  }
  const view = staticView(run, options);
  return `${markupOf(view.draw(view.initial, 'file'))}\n`;
}
