/** Compiles a story for a primer, whose beats play open runs. `primer.ts` sets up those runs and their controls. */
import { withUnbrokenTimes } from '../../../core/text/count.ts';
import { type BeatSetup, pressOf, type Primer } from '../source/open/primer.ts';
import { type BeatIds, idsOfBeat } from './beat-ids.ts';
import { type BeatLine, codeOfBeats } from './live-code.ts';
import { checkLinks } from './links.ts';
import type { Located } from './column-text.ts';
import { type BeatText, type Item, listedBeatsIn, parseStory, withApostrophes } from './markdown.ts';
import { knownName, type Reporter, withProblems } from './problems.ts';
import { answerIn, checkAnswers, type ScriptItem, scriptItemIn } from './script-items.ts';
import type { Beat, Choice, EndPlay } from './story.ts';

export interface LiveBeat extends BeatIds {
  heading: string;
  /** The paragraph of an embedded figure. */
  html: string;
  code: BeatLine[];
  /** In the last beat: the ending's code, for embeds, which don't show the ending. */
  snippet?: string | undefined;
  goals: { when: string; html: string; misses: BeatReply[] }[];
  /** It is asked once `after` goals are met. */
  ask?: { after: number; html: string; choices: Choice[] };
  replies: BeatReply[];
}

export interface BeatReply {
  when?: string | undefined;
  tone: 'good' | 'bad' | 'plain' | 'miss';
  html: string;
  /** The numbers in its braces: `stuck`, `ghost/stuck`. */
  quotes: string[];
}

export interface LiveStory {
  beats: LiveBeat[];
  ending: Extract<Beat, { kind: 'end' }>;
  /** What readers copy: the ending's fenced block. */
  code: string;
}

interface Services {
  /** Renders a line of Markdown. */
  html: (markdown: string) => string;
}

interface Context extends Services, Reporter {
  primer: Primer;
}

/** @throws {RangeError} when the text doesn't match the primer, with the file and line of each mistake. */
export function liveStoryOf(primer: Primer, markdown: string, services: Services): LiveStory {
  const { beats, ending, snippet } = withProblems(`lessons/${primer.id}/story.md`, (reporter) => {
    const context = { ...services, ...reporter, primer };
    const texts = parseStory(markdown, reporter.report);
    const end = texts.find(({ kind }) => kind === 'end');
    const played = texts.filter((text) => text !== end && text.id !== '');
    const compiled = played.flatMap((text) => reporter.attempt(text.line, [], () => [compileBeat(text, context)]));
    return {
      beats: compiled,
      ending: end && compileEnding(end, compiled, context),
      snippet: end?.fence?.lines.join('\n'),
    };
  });
  const listings = codeOfBeats(
    primer,
    beats.map(({ id }) => id),
  );
  const listed = beats.map((beat, at): LiveBeat => ({ ...beat, code: listings[at]! }));
  return { beats: listed.with(-1, { ...listed.at(-1)!, snippet }), ending: ending!, code: snippet ?? '' };
}

/**
 * An embedded figure has no prose around it, so `figure.md` gives each beat a heading and a paragraph that stand alone.
 *
 * @returns the beats with those words, in that file's order.
 * @throws {RangeError} unless it lists exactly these beats.
 */
export function withFigureWords(
  primer: Primer,
  beats: readonly LiveBeat[],
  markdown: string,
  services: Services,
): LiveBeat[] {
  return withProblems(`lessons/${primer.id}/figure.md`, (reporter) => {
    const texts = listedBeatsIn(withApostrophes(markdown), reporter.report);
    const ids = beats.map(({ id }) => id);
    for (const id of ids)
      if (!texts.some((text) => text.id === id)) reporter.report(1, `add the words of "## HEADING {#${id}}"`);
    return texts.flatMap((text) =>
      reporter.attempt(text.line, [], (): LiveBeat[] => {
        const beat = beats[ids.indexOf(knownName('figure', text.id, ids))]!;
        const { heading, html } = wordsOf(text, { ...services, ...reporter, primer });
        return [{ ...beat, heading, html, snippet: text === texts.at(-1) ? beats.at(-1)!.snippet : undefined }];
      }),
    );
  });
}

function wordsOf(text: BeatText, context: Context): Pick<LiveBeat, 'id' | 'was' | 'heading' | 'html'> {
  for (const { key, line } of text.settings)
    context.report(line, `only a lesson has "${key}:"; set up a primer's run in primer.ts`);
  const { id, was } = text;
  return { id, ...(was && { was }), heading: withUnbrokenTimes(text.heading), html: render(text.body, context) };
}

function compileEnding(text: BeatText, beats: readonly LiveBeat[], context: Context): LiveStory['ending'] {
  if (text.id !== 'end') context.report(text.line, 'a primer’s ending has the id {#end}');
  const plays = text.items.flatMap((item) => context.attempt(item.line, [], () => [endPlayIn(item, beats, context)]));
  return { ...wordsOf(text, context), kind: 'end', runs: [], plays };
}

function endPlayIn(item: Item, beats: readonly LiveBeat[], context: Context): EndPlay {
  const [, id, goal = '', cross, title = ''] = /^(\S+) until (\S+)( ✗)? \[(.+)\]$/.exec(item.key) ?? [];
  if (id === undefined)
    throw new RangeError('a primer’s ending lists its pictures: "- FIGURE until GOAL [TITLE]: RESULT"');
  const ids = beats.map((beat) => beat.id);
  const goals = beats[ids.indexOf(knownName('figure', id, ids))]!.goals.map(({ when }) => when);
  const met = goals.indexOf(knownName('goal', goal, goals)) + 1;
  return { beat: id, met, title, note: render(item, context), mark: cross ? 'harm' : 'holds' };
}

function compileBeat(text: BeatText, context: Context): LiveBeat {
  const { primer, report, attempt } = context;
  const { kind, line, fence } = text;
  if (kind !== 'watch' && kind !== 'your turn')
    throw new RangeError(
      `only a lesson has "::: ${kind}:"; write "::: your turn:", with "- goal" and "- ask" in its list`,
    );
  // A former id stays in primer.ts too, because commands, fences and traces use it as a variant.
  for (const id of idsOfBeat(text)) knownName('beat', id, Object.keys(primer.beats));
  if (text.body.text !== '') report(text.body.line, 'move this text into the paragraph above the figure');
  if (fence) report(line, 'move this figure’s code into a file of the folder "code"');
  const beat: LiveBeat = { ...wordsOf(text, context), code: [], goals: [], replies: [] };
  for (const item of text.items) attempt(item.line, undefined, () => addItem(beat, item, context));
  const { goals, replies, ask } = beat;
  if (goals.length > 0 && (replies.length === 0 || replies.at(-1)!.when))
    report(line, 'a beat with goals needs a last reply: "- else: REPLY"');
  if (ask) attempt(line, undefined, () => checkAnswers(ask.choices));
  if (ask?.after === goals.length) report(line, 'a question needs a goal after it');
  checkSetup(primer.beats[beat.id]!, line, context);
  return beat;
}

function addItem(beat: LiveBeat, item: Item, context: Context): void {
  const html = render(item, context);
  const found = scriptItemIn(item.key, html);
  const condition = (name: string): string =>
    context.attempt(item.line, name, () => knownName('condition', name, Object.keys(context.primer.conditions)));
  const words = { html, quotes: quotesIn(item, beat, context) };
  switch (found?.is) {
    case 'goal':
      if (found.moves) throw new RangeError('remove the brackets: a primer has its moves in primer.ts, as "showMe"');
      beat.goals.push({ when: condition(found.when), html, misses: [] });
      break;
    case 'miss':
      if (beat.goals.length === 0) throw new RangeError('move this below the goal that it loses');
      beat.goals.at(-1)!.misses.push({ ...words, when: condition(found.name), tone: 'miss' });
      break;
    case 'reply': {
      const { when, result, option } = found.reply;
      if (result ?? option) throw new RangeError('a primer keeps no tries; write only "- if CONDITION:" or "- else:"');
      beat.replies.push({ ...words, when: when === 'else' ? undefined : condition(when), tone: toneOf(found) });
      break;
    }
    case 'ask':
      if (beat.ask) throw new RangeError('a beat asks only one question; move this one to another');
      beat.ask = { after: beat.goals.length, html, choices: [] };
      break;
    case undefined:
      if (!beat.ask) throw new RangeError(`"${item.key}" is no known item; begin with goal, miss, if, else or ask`);
      beat.ask.choices.push(answerIn(item, html));
      break;
    case 'stop':
    case 'caption':
    case 'proof':
      throw new RangeError(`"${item.key}" needs a lesson's finished run; in a primer, use a goal or a reply`);
  }
}

function toneOf({ reply, isSuccess }: Extract<ScriptItem, { is: 'reply' }>): BeatReply['tone'] {
  if (isSuccess) return 'good';
  return reply.isAmiss ? 'bad' : 'plain';
}

/** @returns the names of the numbers that words about a beat may quote. */
export function quotableIn({ beats, numbers = {} }: Primer, beat: string): string[] {
  const prefixes = beats[beat]!.ghost ? ['', 'ghost/', 'ghost-end/'] : [''];
  return prefixes.flatMap((prefix) => Object.keys(numbers).map((number) => prefix + number));
}

function quotesIn({ text, line }: Item, { id }: LiveBeat, { primer, attempt }: Context): string[] {
  const known = quotableIn(primer, id);
  const quotes = text.match(/(?<=\{)[^}]+/g) ?? [];
  return quotes.map((quote) => attempt(line, quote, () => knownName('number', quote, known)));
}

function render({ text, line }: Located, { html, attempt }: Context): string {
  return attempt(line, '', () => html(withUnbrokenTimes(checkLinks(text).replaceAll('\n', ' '))));
}

/** Checks the names that `primer.ts` uses for a beat. */
function checkSetup(setup: BeatSetup, line: number, { primer, attempt }: Context): void {
  const checkAll = (kind: string, names: readonly (string | undefined)[], known: readonly string[]) => {
    for (const name of names)
      if (name !== undefined) attempt(line, '', () => knownName(`${kind} in primer.ts:`, name, known));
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
