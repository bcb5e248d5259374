import { catalogs, charts, endings, simulators, timelines, views, wholeCatalog } from 'zootrope:view-files';
import {
  captionFrom,
  type FenceSpec,
  hasOnlyComments,
  resemblesSentences,
  splitSettings,
  withAttributes,
} from '../../core/embedding/fence/figure-spec.ts';
import type { CaptionedView, ViewOrder } from './captioned-view.ts';
import { missing } from './not-loaded.ts';
import { prebuiltTimeline } from './prebuilt-timeline.ts';

/**
 * Reads the settings, and loads only what they need. Whatever isn't prebuilt goes to the code that checks fences, which also
 * explains every mistake.
 */
export async function chooseView(order: ViewOrder): Promise<CaptionedView> {
  const spec = withAttributes(splitSettings(order.text), order.read, 0);
  const { lesson, machine, view } = spec.settings;
  const id = lesson?.value.split('/')[0];
  const name = view?.value ?? (machine ? 'statechart' : 'timeline');
  if (name === 'ending') return (await import('./ending-view.ts').catch(missing)).endingView(spec, endings);
  const prebuilt = await prebuiltView(spec, name, id, order).catch(missing);
  if (prebuilt) return prebuilt;
  // The view downloads beside the simulator, which asks for it later.
  const preloading = rowOf<() => Promise<unknown>>(views, name)?.();
  if (id === undefined) {
    const [{ textView }] = await Promise.all([simulators.text(), preloading]).catch(missing);
    return textView(order);
  }
  const loadCatalog = rowOf(catalogs, id) ?? wholeCatalog;
  const [{ lessonView }, { catalog }] = await Promise.all([simulators.lesson(), loadCatalog(), preloading]).catch(
    missing,
  );
  return lessonView(order, catalog);
}

async function prebuiltView(
  spec: FenceSpec,
  view: string,
  lesson: string | undefined,
  order: ViewOrder,
): Promise<CaptionedView | undefined> {
  if (spec.mistakes?.length) return undefined;
  if (lesson === undefined) return view === 'statechart' ? prebuiltMachine(spec, order) : undefined;
  if (view !== 'timeline' || spec.settings.machine || spec.settings.do) return undefined;
  const file = await rowOf(timelines, lesson)?.();
  return file && prebuiltTimeline(spec, file, order.drawTimeline);
}

async function prebuiltMachine(spec: FenceSpec, { read, text }: ViewOrder): Promise<CaptionedView | undefined> {
  const loadChart = rowOf(charts, spec.settings.machine?.value ?? '');
  const hasRunSettings = Object.keys(spec.settings).some((name) => !['machine', 'view', 'caption'].includes(name));
  if (!loadChart || hasRunSettings || resemblesSentences(spec.text)) return undefined;
  const [{ showMachine }, chart, parser] = await Promise.all([
    // `views.machine` shares its files with the simulator.
    import('../../core/pictures/views/machine.ts'),
    loadChart(),
    // The text may be a fallback, a title or a run.
    spec.text.trim() === '' ? undefined : import('../../core/embedding/fence/read-spec.ts'),
  ]);
  if (parser && !hasOnlyComments(parser.readElement(read, text, 0).text)) return undefined;
  const view = showMachine(chart.default);
  return { ...view, caption: captionFrom(spec, parser?.titleIn(spec) ?? view.title) };
}

function rowOf<Row>(table: Readonly<Record<string, Row>>, name: string): Row | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}
