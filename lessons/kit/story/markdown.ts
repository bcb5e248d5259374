import type { EarlierQuestion } from './story.ts';

/**
 * Parses `story.md`: every `##` heading is a beat.
 *
 *     ## KIND: HEADING {#4}       links, figures and saved progress use this number, so it never changes
 *                                 KIND is one of `kinds` below; without one the figure plays
 *     ## HEADING {#10 #4 #7}      beat 10 has replaced beats 4 and 7: links to them open it
 *     until: ana-freezes          settings, one per line, right under the heading
 *     run: crowd                  a beat that asks or plays may show another variant; write its numbers as {crowd/NAME}
 *     code: shop bank             shows the code of these boxes of the stage above a timeline
 *     recording: as-written       a switch on a timeline, to this variant's run on a real ZooKeeper
 *     exercise: two-holders       what a "fix it" beat shows, from `lessons/exercises.ts`
 *     The beat's text, in Markdown.
 *     - KEY: TEXT                 choices, replies to a try, or runs to show, depending on the kind
 *
 * The settings of "your turn" and "break it" are in `turn.ts`, those of "new case" in `new-case.ts`, and those of a beat with
 * `show: stage` in `stage-cues.ts`.
 */
export interface BeatText {
  kind: BeatKind;
  /** Its id in links and readers' progress: never changed or reused. Defaults to its position. */
  number: number;
  /** The numbers of the beats that it has replaced. */
  was: number[];
  heading: string;
  line: number;
  settings: readonly BeatSetting[];
  body: Located;
  items: readonly Item[];
  /** Its fenced block, which is not part of `body`. `caption` is what follows the backticks. */
  fence?: { caption: string; lines: string[] };
}

/** A text and its line number, from 1. */
export interface Located {
  text: string;
  line: number;
}

/** `until: ana-freezes`, or with a lane of the figure: `press ana: Kill Ana`. */
export interface BeatSetting extends Located {
  key: string;
  lane: string;
}

export interface Item extends Located {
  key: string;
}

const turnSettings = ['run', 'axis', 'set', 'press', 'arrow', 'drag', 'steps', 'plot'] as const;

/** What may appear under each kind of heading. */
const kinds = {
  ask: { settings: ['until', 'axis', 'answered', 'box', 'run', 'show', 'open', 'code'], items: true },
  watch: {
    settings: ['from', 'until', 'axis', 'tree', 'run', 'show', 'open', 'chart', 'code', 'recording'],
    items: false,
  },
  'your turn': { settings: [...turnSettings], items: true },
  'break it': { settings: [...turnSettings, 'fixes'], items: true },
  'fix it': { settings: ['exercise'], items: false },
  remedies: { settings: [], items: true },
  compare: { settings: [], items: true },
  'new case': { settings: ['mark'], items: true },
  end: { settings: [], items: true },
} as const satisfies Record<string, { settings: readonly string[]; items: boolean }>;

export type BeatKind = keyof typeof kinds;

/** Reports a problem to the author, with its line. */
export type ReportProblem = (line: number, problem: string) => void;

/** Runs `make`. If that throws a RangeError, reports it at `line` and returns the fallback. */
export type Attempt = <T>(line: number, fallback: T, make: () => T) => T;

export function beatsIn(markdown: string, report: ReportProblem = () => {}): BeatText[] {
  const sections = sectionsIn(markdown, (line) => report(line, 'a story begins with a beat: "## ask: …?"'));
  return sections.map((section, at) => beatIn(section, at + 1, report));
}

/** @returns each heading with the lines under it. @param reportStray is called for text before the first heading. */
export function sectionsIn(markdown: string, reportStray: (line: number) => void): Located[][] {
  const lines = markdown.split(/\r?\n/).map((text, at): Located => ({ text, line: at + 1 }));
  const starts = lines.flatMap(({ text }, at) => (text.startsWith('## ') ? [at] : []));
  for (const { text, line } of lines.slice(0, starts[0])) if (text.trim() !== '') reportStray(line);
  return starts.map((start, at) => lines.slice(start, starts[at + 1]));
}

function beatIn([title, ...below]: Located[], place: number, report: ReportProblem): BeatText {
  const { text, line } = title!;
  const firstText = below.findIndex((located) => located.text.trim() !== '');
  const rest = below.slice(Math.max(0, firstText));
  const [, named, heading = '', given] = /^## (?:([a-z]+(?: [a-z]+)?): )?(.*?)(?: \{(#[\d #]+)\})?$/.exec(text) ?? [];
  const [number = place, ...was] = given?.match(/\d+/g)?.map(Number) ?? [];
  const kind = named ?? 'watch';
  if (!isKind(kind)) {
    report(line, `unknown kind of beat "${kind}"; expected one of: ${Object.keys(kinds).join(', ')}`);
    return { kind: 'watch', number, was, heading, line, settings: [], body: { text: '', line }, items: [] };
  }
  const settings = settingsIn(rest, kind, report);
  const { prose: under, fence } = withoutFence(rest.slice(settings.length));
  if (fence && kind !== 'new case') report(line, 'only "new case" has a fenced block');
  const firstItem = kinds[kind].items ? under.findIndex((located) => located.text.startsWith('- ')) : -1;
  const words = firstItem === -1 ? under : under.slice(0, firstItem);
  const paragraphs = words.map((located) => located.text).join('\n');
  const body = { text: paragraphs.trim(), line: words[0]?.line ?? line };
  if (heading.trim() === '') report(line, 'a beat needs a heading that states its point');
  if (body.text === '' && kind !== 'end' && kind !== 'fix it') report(line, 'a beat needs text');
  const items = firstItem === -1 ? [] : itemsIn(under.slice(firstItem), report);
  return { kind, number, was, heading, line, settings, body, items, ...(fence && { fence }) };
}

export function withoutFence(lines: Located[]): { prose: Located[] } & Pick<BeatText, 'fence'> {
  const [from, to] = lines.flatMap(({ text }, at) => (text.startsWith('```') ? [at] : []));
  if (from === undefined || to === undefined) return { prose: lines };
  const fence = {
    caption: lines[from]!.text.slice(3).trim(),
    lines: lines.slice(from + 1, to).map(({ text }) => text),
  };
  return { prose: lines.toSpliced(from, to - from + 1), fence };
}

/** Makes apostrophes typographic, except in fenced blocks. */
export function withApostrophes(markdown: string): string {
  return markdown.replace(/```[^]*?```|(?<=\w)'(?=\w)/g, (found) => (found === "'" ? '’' : found));
}

function isKind(text: string): text is BeatKind {
  return Object.hasOwn(kinds, text);
}

function settingsIn(lines: readonly Located[], kind: BeatKind, report: ReportProblem): BeatSetting[] {
  const settings: BeatSetting[] = [];
  const known: readonly string[] = kinds[kind].settings;
  for (const { text, line } of lines) {
    const [, key, lane = '', value] = /^([a-z]+)(?: ([a-z][\w-]*))?: (.+)$/.exec(text) ?? [];
    if (key === undefined || value === undefined || (lane && !known.includes(key))) break;
    if (!known.includes(key))
      report(line, `"${kind}" has no setting "${key}:"; its settings are: ${known.join(', ') || 'none'}`);
    settings.push({ key, lane, text: value.trim(), line });
  }
  return settings;
}

/** @returns a setting that occurs once in a beat. */
export function settingOf({ settings }: Pick<BeatText, 'settings'>, key: string): BeatSetting | undefined {
  return settings.find((setting) => setting.key === key);
}

export function isOnStage(beat: BeatText): boolean {
  return settingOf(beat, 'show')?.text === 'stage';
}

/** A list item may continue on the following lines. */
export function itemsIn(lines: readonly Located[], report: ReportProblem): Item[] {
  const items: Located[] = [];
  for (const { text, line } of lines) {
    if (text.startsWith('- ')) items.push({ text: text.slice(2), line });
    else items.at(-1)!.text += ` ${text.trim()}`;
  }
  return items.map(({ text, line }) => {
    // A choice may contain a colon, so it ends at its misconception or at the tick.
    const [, key, rest] = /^(.*?(?:\]|✓)): (.+)$/.exec(text) ?? /^(.*?): (.+)$/.exec(text) ?? [];
    if (key === undefined || rest === undefined) report(line, 'this needs a colon: "- KEY: TEXT"');
    return { key: key ?? '', text: (rest ?? '').trim(), line };
  });
}

/**
 * The id under which a reader's answer is stored: `only-bo` for “Only Bo”. A reworded choice keeps its old id in
 * `story.md`: `- Bo alone {#only-bo} [MISCONCEPTION]: REPLY`.
 */
export function idOfChoice(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-|-$/g, '');
}

/** Parses `ANSWER {#ID} [MISCONCEPTION]` or `ANSWER ✓`. For anything else, all parts are undefined. */
export function choiceIn(key: string): Record<'answer' | 'id' | 'misconception', string | undefined> {
  const [, answer, id, misconception] = /^(.*?)(?: \{#([\w-]+)\})? (?:\[(.+)\]|✓)$/.exec(key) ?? [];
  return { answer, id, misconception };
}

/**
 * Parses a lesson's `earlier/question.md`: the heading and choices of each previous version of its question, oldest first.
 * @throws {RangeError} if one has no choices.
 */
export function earlierQuestionsIn(markdown: string): EarlierQuestion[] {
  const asked = beatsIn(withApostrophes(markdown));
  if (asked.length === 0 || asked.some(({ items }) => items.length === 0))
    throw new RangeError('an earlier question is "## ask: …?" with its choices');
  return asked.map(({ heading, items }) => {
    const choices = items.map(({ key }) => {
      const { answer = key, id = idOfChoice(answer) } = choiceIn(key);
      return { id, text: answer };
    });
    return { heading, choices };
  });
}
