/**
 * Parses a primer's `story.md`. Under each heading come the text, an optional block of code, and a list:
 *
 *     ## HEADING {#ID}                 links and progress use the id; a renamed beat keeps it, as in {#NEW #OLD}
 *     - goal CONDITION: TASK           goals are met in order
 *     - miss CONDITION: REPLY          loses the goal above
 *     - ask: QUESTION                  a prediction, at this place among the goals
 *     - answer TEXT [MISCONCEPTION]: REPLY, or  - answer TEXT ✓: REPLY
 *     - good CONDITION: REPLY          or bad, or plain; the first that fits is shown, and the last has no condition
 *     - lesson ID: TEXT                a link
 *     - moral: SENTENCE                in the last beat: what to remember
 */
import { withUnbrokenTimes } from '../../../core/text/count.ts';
import { suggestOrList } from '../../../core/text/did-you-mean.ts';
import { isTerm } from './glossary.ts';
import { choiceIn, idOfChoice, itemsIn, sectionsIn, withApostrophes, withoutFence } from './markdown.ts';
import type { Item, Located, ReportProblem } from './markdown.ts';
import { type BeatIds, findBeat, idsOfBeat } from './beat-ids.ts';
import { type BeatSetup, pressOf, type Primer } from '../source/open/primer.ts';
import type { Choice } from './story.ts';

export interface LiveBeat extends BeatIds {
  heading: string;
  html: string;
  code: { text: string; isNew: boolean }[];
  /** A second block: what “Copy” copies, if that is more than `code`. */
  snippet?: string | undefined;
  goals: { when: string; html: string; misses: BeatReply[] }[];
  /** It is asked once `after` goals are met. */
  ask?: { after: number; html: string; choices: Choice[] };
  replies: BeatReply[];
  lessons: { id: string; html: string }[];
  moral?: string;
}

export interface BeatReply {
  when?: string | undefined;
  tone: 'good' | 'bad' | 'plain' | 'miss';
  html: string;
  /** The numbers in its braces: `stuck`, `ghost/stuck`. */
  quotes: string[];
}

/** `[call](#calls)` gives a word the colour and mark that it has in the picture. */
export const legendMarks = ['calls', 'holds', 'waits', 'harm', 'refused', 'doubtful'];

interface Services {
  /** Renders a line of Markdown. */
  html: (markdown: string) => string;
  /** The ids that a beat may link to. */
  lessons: readonly string[];
}

interface Context extends Services {
  primer: Primer;
  report: ReportProblem;
  /** Reports a name that isn't known. */
  check: (line: number, kind: string, name: string, known: readonly string[]) => void;
}

/** @throws {RangeError} with every mistake on a line of its own, after the file and line. */
export function liveBeatsIn(primer: Primer, markdown: string, services: Services): LiveBeat[] {
  const problems = new Set<string>();
  const report: ReportProblem = (line, problem) => problems.add(`lessons/${primer.id}/story.md:${line}: ${problem}`);
  const check: Context['check'] = (line, kind, name, known) => {
    if (!known.includes(name)) report(line, `unknown ${kind} "${name}"; ${suggestOrList(name, known, 'expected:')}`);
  };
  const reportStray = (line: number) => report(line, 'a story begins with a beat: "## HEADING {#ID}"');
  const sections = sectionsIn(withApostrophes(markdown), reportStray);
  if (sections.length === 0) reportStray(1);
  const beats = sections.map((section) => beatIn(section, { ...services, primer, report, check }));
  for (const [at, beat] of beats.entries())
    for (const id of idsOfBeat(beat))
      if (findBeat(beats, id) !== beat) report(sections[at]![0]!.line, `two beats have the id "${id}"`);
  if (problems.size > 0) throw new RangeError([...problems].join('\n'));
  return beats;
}

function beatIn([title, ...below]: Located[], context: Context): LiveBeat {
  const { primer, report, check } = context;
  const { line } = title!;
  const [, heading = '', ids = ''] = /^## (.+) \{#([a-z][\w-]*(?: #[a-z][\w-]*)*)\}$/.exec(title!.text) ?? [];
  const [id = '', ...was] = ids.split(' #');
  // A former id stays in primer.ts too, because commands, fences and traces use it as a variant.
  if (id) for (const name of [id, ...was]) check(line, 'beat', name, Object.keys(primer.beats));
  else report(line, 'a heading ends with its id: "## HEADING {#ID}"');
  const shown = withoutFence(below);
  const { prose, fence: snippet } = withoutFence(shown.prose);
  const firstItem = prose.findIndex(({ text }) => text.startsWith('- '));
  const words = firstItem === -1 ? prose : prose.slice(0, firstItem);
  const beat: LiveBeat = {
    id,
    ...(was.length > 0 && { was }),
    heading: withUnbrokenTimes(heading),
    html: render({ text: words.map(({ text }) => text).join(' '), line: line + 1 }, context),
    code: (shown.fence?.lines ?? []).map((text) => ({ text: text.replace(/^\+/, ''), isNew: text.startsWith('+') })),
    snippet: snippet?.lines.join('\n'),
    goals: [],
    replies: [],
    lessons: [],
  };
  const setup = primer.beats[id];
  if (!setup) return beat;
  for (const item of itemsIn(prose.slice(words.length), report)) addItem(beat, item, context);
  if (beat.goals.length > 0 && (beat.replies.length === 0 || beat.replies.at(-1)!.when))
    report(line, 'a beat with goals needs a last reply without a condition: "- good: TEXT"');
  if (beat.ask && !beat.ask.choices.some(({ right }) => right)) report(line, 'mark the right answer with ✓');
  if (beat.ask?.after === beat.goals.length) report(line, 'a question needs a goal after it');
  checkSetup(setup, line, context);
  return beat;
}

function addItem(beat: LiveBeat, item: Item, context: Context): void {
  const { primer, report, check } = context;
  const { line } = item;
  const [, kind = '', name = ''] = /^(\S*) ?(.*)$/.exec(item.key)!;
  const html = render(item, context);
  switch (kind) {
    case 'goal':
      check(line, 'condition', name, Object.keys(primer.conditions));
      beat.goals.push({ when: name, html, misses: [] });
      break;
    case 'miss':
      if (beat.goals.length === 0 || !name) report(line, '"- miss CONDITION:" goes under the goal that it loses');
      beat.goals.at(-1)?.misses.push(replyOf(kind));
      break;
    case 'good':
    case 'bad':
    case 'plain':
      beat.replies.push(replyOf(kind));
      break;
    case 'ask':
      if (beat.ask) report(line, 'a beat asks only one question');
      beat.ask = { after: beat.goals.length, html, choices: [] };
      break;
    case 'answer': {
      const { answer, misconception } = choiceIn(name);
      if (beat.ask && answer)
        beat.ask.choices.push({ id: idOfChoice(answer), text: answer, right: !misconception, reply: html });
      else report(line, 'an answer follows "- ask:", and ends with [MISCONCEPTION] or ✓');
      break;
    }
    case 'lesson':
      check(line, 'lesson', name, context.lessons);
      beat.lessons.push({ id: name, html });
      break;
    case 'moral':
      beat.moral = html;
      break;
    default:
      check(line, 'item', kind, ['goal', 'miss', 'good', 'bad', 'plain', 'ask', 'answer', 'lesson', 'moral']);
  }

  function replyOf(tone: BeatReply['tone']): BeatReply {
    if (name) check(line, 'condition', name, Object.keys(primer.conditions));
    const prefixes = primer.beats[beat.id]!.ghost ? ['', 'ghost/', 'ghost-end/'] : [''];
    const known = prefixes.flatMap((prefix) => Object.keys(primer.numbers ?? {}).map((number) => prefix + number));
    const quotes = item.text.match(/(?<=\{)[^}]+/g) ?? [];
    for (const quote of quotes) check(line, 'number', quote, known);
    return { when: name || undefined, tone, html, quotes };
  }
}

function render({ text, line }: Located, { html, report, check }: Context): string {
  for (const [, term, id = ''] of text.matchAll(/\]\(#(term:)?([^)]*)\)/g)) {
    if (!term) check(line, 'mark', id, legendMarks);
    else if (!isTerm(id)) report(line, `the glossary has no term "${id}"`);
  }
  return html(withUnbrokenTimes(text.trim()));
}

/** Checks the names that `primer.ts` uses for a beat. */
function checkSetup(setup: BeatSetup, line: number, { primer, check }: Context): void {
  const checkAll = (kind: string, names: readonly (string | undefined)[], known: readonly string[]) => {
    for (const name of names) if (name !== undefined) check(line, `${kind} in primer.ts:`, name, known);
  };
  const moves = Object.values(setup.showMe ?? {}).flat();
  const controls = setup.controls.flatMap((id) => primer.controls[id] ?? []);
  const knobs = controls.flatMap((control) => ('knob' in control ? control.knob : []));
  const conditions = [
    setup.restsWhen,
    ...(setup.waitsAfter ?? []),
    ...Object.keys(setup.showMe ?? {}),
    ...controls.map(({ disabledWhen }) => disabledWhen),
    ...moves.flatMap((move) => (typeof move === 'object' && 'until' in move ? move.until : [])),
  ];
  checkAll('control', setup.controls, Object.keys(primer.controls));
  checkAll(
    'control',
    moves.map((move) => pressOf(move)?.control),
    setup.controls,
  );
  checkAll('condition', conditions, Object.keys(primer.conditions));
  checkAll('knob', knobs, Object.keys(primer.knobs));
  checkAll('turn', knobs, Object.keys(primer.turns ?? {}));
  checkAll('ghost', [setup.ghost], Object.keys(primer.beats));
}
