import type { Figure } from '../../../core/frame/figure/figure.ts';
import type { Knobs, Trace } from '../../../core/trace/record.ts';
import { isTerm } from './glossary.ts';
import { defaultKnobs } from '../knobs.ts';
import type { Lesson } from '../lesson.ts';
import { baseline, variantOf, type Model } from '../model.ts';
import type { TurnReply, Beat, Choice, Offer, Story, ReaderTurn } from './story.ts';
import { drawOnce } from './draw-once.ts';
import {
  beatsIn,
  type BeatText,
  choiceIn,
  idOfChoice,
  type Item,
  type Located,
  type ReportProblem,
  settingOf,
} from './markdown.ts';
import { fillIn, momentIn } from './numbers.ts';
import { remediesIn } from './remedies.ts';
import { timeIn } from '../../../core/trace/time-in.ts';
import { uncheckedClaims } from './unchecked-claims.ts';
import { isCalledFor, setBy, runsPerStep, turnIn } from './turn.ts';

/** What a story needs and cannot make itself. */
export interface Means {
  /** Runs a variant under the lesson's own seed, with its own knobs unless others are given. */
  simulate: (variant: string, knobs?: Knobs) => Trace;
  /** The variant's run on a real ensemble, if there is one. */
  recorded: (variant: string) => Trace | undefined;
  /** Markdown to HTML; `inline` without a paragraph round it. */
  html: (markdown: string, form: 'blocks' | 'inline') => string;
  /** A call and every call it triggers, as HTML. @throws {RangeError} when the run doesn't have it. */
  tree: (call: string, trace: Trace, lanes: Figure['lanes']) => string;
  /** Figures that are not of one run, by the name under which a story shows them. */
  charts: Readonly<Record<string, () => Figure>>;
  next: Pick<Model, 'id' | 'question'>;
  /** The text of `lesson.ts`. */
  code: string;
}

/** All of an author's mistakes, one per line: `lessons/two-holders/story.md:12: no event "bo-takes"; …`. */
class StoryError extends Error {
  override name = 'StoryError';
}

/** @throws {StoryError} when the words do not fit the lesson. */
export function storyOf(lesson: Lesson, markdown: string, means: Means): Story {
  const problems = uncheckedClaims(lesson, means.code);
  const report: ReportProblem = (line, problem) => problems.push(`lessons/${lesson.id}/story.md:${line}: ${problem}`);
  const beats = beatsIn(markdown.replace(/(?<=\w)'(?=\w)/g, '’'), report);
  if (beats[0]?.kind !== 'ask') report(beats[0]?.line ?? 1, 'the first beat asks: "## ask: …?"');
  if (beats.at(-1)?.kind !== 'end') report(beats.at(-1)?.line ?? 1, 'the last beat is "## end: …"');
  const writer = writerOf(lesson, means, report);
  const story: Story = {
    id: lesson.id,
    title: lesson.title,
    question: lesson.question,
    path: lesson.path,
    description: beats[0] ? writer.plain(beats[0].body) : '',
    figure: writer.figure(baseline),
    beats: beats.map((beat) => writer.beat(beat)),
    next: { id: means.next.id, question: means.next.question },
    knobs: defaultKnobs(lesson),
  };
  if (lesson.story.map) story.map = lesson.story.map.link;
  if (problems.length > 0) throw new StoryError(problems.join('\n'));
  return story;
}

function writerOf(lesson: Lesson, means: Means, report: ReportProblem) {
  const traces = new Map<string, Trace>();

  /** @param name a variant, `recorded`, or `recorded/VARIANT`. */
  function runOf(name: string): Trace {
    const known = traces.get(name);
    if (known) return known;
    const [, variant = baseline] = /^recorded(?:\/(.+))?$/.exec(name) ?? [];
    const trace = name.startsWith('recorded') ? means.recorded(variant) : means.simulate(variantOf(lesson, name).id);
    if (!trace) throw new RangeError(`there is no recording of "${variant}": npm run record ${lesson.id}/${variant}`);
    traces.set(name, trace);
    return trace;
  }

  /** Reports an author's mistake and carries on. */
  function attempt<T>(line: number, instead: T, make: () => T): T {
    try {
      return make();
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      report(line, error.message);
      return instead;
    }
  }

  /** Fills in the numbers line by line, so that a mistake is reported at the right line. */
  function filled({ text, line }: Located, trace = runOf(baseline)): string {
    const lines = text
      .split('\n')
      .map((paragraph, at) => attempt(line + at, paragraph, () => checked(fillIn(paragraph, lesson, trace, runOf))));
    // Never break a line between a number and its unit.
    return lines.join('\n').replace(/(?<=\d) (?=m?s\b)/g, '\u00a0');
  }

  const words = (text: Located, trace?: Trace) => means.html(filled(text, trace), 'inline');
  /** Without links and marks. */
  const plain = (text: Located) =>
    filled(text)
      .replace(/\[([^\]]*)\]\([^)]*\)|[*`]/g, '$1')
      .replace(/\s+/g, ' ');
  const figure = (run: string): Figure => drawOnce(lesson, runOf(run));
  const lanesOf = (run: string) => figure(run).lanes.map(({ id }) => id);

  /** `run: crowd` shows this variant instead of the story's run. */
  function variantIn(text: BeatText): string {
    const run = settingOf(text, 'run');
    return run ? attempt(run.line, baseline, () => variantOf(lesson, run.text).id) : baseline;
  }

  function moment(text: BeatText): number {
    const until = settingOf(text, 'until');
    if (!until) report(text.line, 'this beat needs "until: EVENT"');
    return until ? attempt(until.line, 0, () => momentIn(until.text, lesson, runOf(variantIn(text)))) : 0;
  }

  /** `axis: 2 s` zooms in on the beginning of a long run. */
  function axis(text: BeatText): { axisMs?: number } {
    const setting = settingOf(text, 'axis');
    const axisMs = setting && timeIn(setting.text);
    if (setting && axisMs === undefined) report(setting.line, '"axis" takes the time at which it ends: "axis: 2 s"');
    return axisMs === undefined ? {} : { axisMs };
  }

  /** `tree: ana/asker#1` shows what came of this call, once the beat rests. */
  function tree(text: BeatText): { tree?: string } {
    const call = settingOf(text, 'tree');
    return call
      ? { tree: attempt(call.line, '', () => means.tree(call.text, runOf(baseline), figure(baseline).lanes)) }
      : {};
  }

  /** `box: ana bo` puts the question's box across these lanes, where the answer will appear. */
  function box(text: BeatText): { box?: string[] } {
    const setting = settingOf(text, 'box');
    if (!setting) return {};
    const box = setting.text.split(' ');
    const lanes = lanesOf(variantIn(text));
    if (!box.every((id) => lanes.includes(id))) report(setting.line, `"box" takes lanes: ${lanes.join(', ')}`);
    return { box };
  }

  function choice({ key, text, line }: Item): Choice {
    const { answer, id, misconception } = choiceIn(key);
    if (answer === undefined)
      report(line, 'a choice names its misconception or is right: "- ANSWER [MISCONCEPTION]: REPLY"');
    const reply = words({ text, line });
    const said = plain({ text: answer ?? key, line });
    return {
      id: id ?? idOfChoice(said),
      text: said,
      reply,
      right: misconception === undefined,
    };
  }

  /** It is filled in afresh for every try. This only checks that it can be, in the first of these runs that needs it. */
  function answer({ key, text, line }: Item, offers: readonly Offer[] = [], runs: readonly Trace[] = []): TurnReply {
    const knobs = setBy(offers.find(({ words }) => [words, `just ${words}`].includes(key)));
    const said = { when: key, html: means.html(text, 'inline'), ...(knobs && { knobs }) };
    const called = () => [runOf(baseline), ...runs].find((trace) => isCalledFor(said, lesson, trace));
    filled({ text, line }, attempt(line, undefined, called));
    return said;
  }

  function turn({ settings, items, line }: BeatText): ReaderTurn {
    const turn = turnIn(settings, lesson, lanesOf(baseline), runOf(baseline), attempt);
    if (turn.offers.length + turn.grips.length === 0 && !turn.stepped)
      report(line, '"your turn" needs "press LANE: WORDS", "drag LANE: KNOB" or "steps: KNOB 1, 2, 3"');
    const runs = turn.offers.map(({ knobs }) => means.simulate(baseline, { ...turn.knobs, ...knobs }));
    return { ...turn, answers: items.map((item) => answer(item, turn.offers, runs)) };
  }

  /** `frozen`, or with a title of its own instead of the variant's: `as-written [Network down]`. */
  function shown(kind: BeatText['kind'], { key, text, line }: Item) {
    return attempt(line, { title: '', note: '', figure: figure(baseline) }, () => {
      const [, run = key, named] = /^(\S+) \[(.+)\]$/.exec(key) ?? [];
      const chart = means.charts[run];
      if (chart) return { title: named ?? run, note: words({ text, line }), figure: chart() };
      const { header } = runOf(run);
      const called = header.ensemble ?? (kind === 'real' ? 'Simulated' : variantOf(lesson, header.variant).title);
      return { title: named ?? called, note: words({ text, line }, runOf(run)), figure: figure(run) };
    });
  }

  function beat(text: BeatText): Beat {
    const { kind, items, line } = text;
    const variant = variantIn(text);
    const said = {
      number: text.number,
      ...(text.was.length > 0 && { was: text.was }),
      ...(variant !== baseline && { run: { variant, figure: figure(variant) } }),
      heading: plain({ text: text.heading, line }),
      html: means.html(filled(text.body), 'blocks'),
    };
    switch (kind) {
      case 'ask': {
        const choices = items.map(choice);
        if (choices.filter(({ right }) => right).length !== 1) report(line, 'one choice is right: "- ANSWER ✓: REPLY"');
        const answered = settingOf(text, 'answered');
        const answeredMs = answered && attempt(answered.line, 0, () => momentIn(answered.text, lesson, runOf(variant)));
        return {
          ...said,
          kind,
          restsMs: moment(text),
          ...axis(text),
          ...box(text),
          choices,
          ...(answeredMs !== undefined && { answeredMs }),
        };
      }
      case 'watch':
        return { ...said, kind, restsMs: moment(text), ...axis(text), ...tree(text) };
      case 'your turn': {
        const steps = settingOf(text, 'steps');
        if (!steps || text.settings.length > 1) return { ...said, kind: 'your-turn', turn: turn(text) };
        const answers = items.map((item) => answer(item));
        const made = () => runsPerStep(steps.text, lesson, answers, (knobs) => means.simulate(baseline, knobs));
        return { ...said, kind: 'steps', ...attempt(steps.line, { label: '', steps: [] }, made) };
      }
      case 'remedies':
        return { ...said, kind, ...remediesIn(text, lesson, words, report) };
      case 'compare':
      case 'real':
      case 'end':
        return { ...said, kind, figures: items.map((item) => shown(kind, item)) };
    }
  }

  return { beat, plain, figure };
}

/** @throws {RangeError} for a link to a word that the glossary does not have. */
function checked(text: string): string {
  for (const [, term = ''] of text.matchAll(/\]\(#term:([^)]*)\)/g))
    if (!isTerm(term)) throw new RangeError(`the glossary has no term "${term}"`);
  return text;
}
