/**
 * The last beat: the broken run and the fixed one, each resting on its proof frame.
 *
 *     ::: end: A lock can't stop a late write. A fencing token can. {#end}
 *     fault: freeze at 2 s for 20 s              also set, from, rest, speed, axis, lanes and reuse: see `script.ts`
 *     drag: length 0 s to 22 s by 0.5 s          one handle for both runs
 *     - as-written [Without a token]: RESULT     a variant, its title, and how it ends
 *     - corrected [With a token]: RESULT
 *     - corrected/rest: MOMENT                   the proof frame of one run
 *     - if CONDITION [RESULT]: REPLY             how a dragged run ends; only RESULT is shown
 *     - caption BOX LIFETIME [MARK]: WORDS       see `script-items.ts`
 *
 * A run that an earlier beat has played takes from that beat whatever the ending leaves out: its start, its proof frame, its
 * speed and its captions. An ending with `drag` takes nothing, because those describe only one value.
 */
import type { Lesson } from '../lesson.ts';
import { variantOf } from '../model.ts';
import { ifItHappens, type PickedRun, pickedRun, type StorySimulator } from '../source/finished/picked-run.ts';
import { takeWords } from '../source/finished/take.ts';
import { changesBetween } from './fix-changes.ts';
import type { Attempt, BeatText, Item, ReportProblem } from './markdown.ts';
import { scriptItemIn } from './script-items.ts';
import type { BeatScript, EndRun, ReaderPick } from './story.ts';

interface EndingContext {
  lesson: Lesson;
  simulate: StorySimulator;
  report: ReportProblem;
  attempt: Attempt;
  /** The ending's settings. */
  script: BeatScript;
  earlier: readonly BeatScript[];
  /** Adds the captions to `script`, and checks its moments. */
  completeScript: () => void;
  /** Compiles an item with the numbers of a variant's run. */
  htmlOf: (item: Item, variant: string) => string;
}

/** How a beat has played a run. */
type Showing = Pick<BeatScript, 'from' | 'fromMs' | 'rest' | 'speed' | 'captions'>;

export function endRunsIn(text: BeatText, context: EndingContext): EndRun[] {
  const { lesson, script, attempt, report } = context;
  const listed = text.items.filter(({ key }) => !key.endsWith('/rest') && !scriptItemIn(key, ''));
  if (listed.length === 0 || listed.length > 2)
    report(text.line, 'the end shows one or two runs: "- VARIANT [TITLE]: NOTE"');
  const runs = listed.flatMap((item) =>
    attempt(item.line, [], () => {
      const [, id = item.key, title = variantOf(lesson, id).title] = /^(\S+) \[(.+)\]$/.exec(item.key) ?? [];
      return [{ id, title, note: context.htmlOf(item, id) }];
    }),
  );
  script.options = runs.map(({ id, title }) => ({ id, label: title, variant: id, knobs: {} }));
  script.variant = runs[0]?.id ?? script.variant;
  context.completeScript();
  for (const { key, line } of text.items)
    if (key.endsWith('/rest') && !runs.some(({ id }) => key === `${id}/rest`))
      report(line, `"${key}" names no run of this ending; expected one of: ${runs.map(({ id }) => id).join(', ')}`);
  const scripts = runs.map(({ id }) => scriptOfRun(id, text, context));
  const traces = scripts.map((each) => pickedRun(lesson, each, {}, context.simulate).trace);
  return runs.map(({ title, note }, at) => ({
    title,
    note,
    script: scripts[at]!,
    changes: at === 0 ? [] : changesBetween(lesson, traces[0]!, traces[at]!),
  }));
}

function scriptOfRun(variant: string, { items, settings, line }: BeatText, context: EndingContext): BeatScript {
  const { lesson, simulate, attempt } = context;
  const script: BeatScript = { ...context.script, variant, ghost: context.script.variant, goals: [] };
  const run = pickedRun(lesson, script, {}, simulate);
  const rest = items.find(({ key }) => key === `${variant}/rest`);
  if (rest && attempt(rest.line, undefined, () => run.find(rest.text))) script.rest = [rest.text];
  if (script.drag) return script;
  const earlier = attempt(line, undefined, () => earlierShowing(run, context));
  if (!earlier) return script;
  const states = (key: string): boolean => settings.some((setting) => setting.key === key && setting.line > line);
  return {
    ...script,
    ...(!states('from') && { from: earlier.from, fromMs: earlier.fromMs }),
    speed: states('speed') ? script.speed : earlier.speed,
    rest: script.rest ?? earlier.rest,
    captions: script.captions.length > 0 ? script.captions : earlier.captions,
  };
}

/** Of the beats that have played this run to a proof frame, the one that went furthest. */
function earlierShowing(run: PickedRun, { lesson, simulate, earlier }: EndingContext): Showing | undefined {
  const showings = earlier.flatMap((script) =>
    picksOf(script, run.run.variant)
      .filter((pick) => identityOf(pickedRun(lesson, script, pick, simulate)) === identityOf(run))
      .map((pick) => ({ script, pick, take: takeWords(lesson, script, pick, simulate) }))
      .filter(({ take }) => script.rest ?? take.stops.length > 0),
  );
  const [furthest] = showings.sort((a, b) => b.take.until.atMs - a.take.until.atMs);
  if (!furthest) return undefined;
  const { script, pick, take } = furthest;
  const { fits, fill } = pickedRun(lesson, script, pick, simulate);
  const { from, fromMs } = showings.sort((a, b) => a.take.from.atMs - b.take.from.atMs)[0]!.script;
  return {
    from,
    fromMs,
    speed: script.speed,
    rest: script.rest ?? [take.stops.at(-1)!.at],
    captions: script.captions
      .filter(fits)
      .flatMap(({ lifetime, box, mark, html }) => ifItHappens(() => ({ lifetime, box, mark, html: fill(html) })) ?? []),
  };
}

/** The picks with which a beat plays a variant. */
function picksOf(script: BeatScript, variant: string): ReaderPick[] {
  const { options, shown } = script;
  if (options.length === 0) return script.variant === variant ? [shown] : [];
  return options.filter((option) => option.variant === variant).map(({ id }) => ({ ...shown, option: id }));
}

function identityOf({ trace, run, timing }: PickedRun): string {
  return JSON.stringify([trace.header.knobs, run.decisions, timing]);
}
