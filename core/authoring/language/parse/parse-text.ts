import { ambiguityOf } from './ambiguity.ts';
import { sinceStart, startIn } from './clock.ts';
import { spellingsIn, ignoredQuoteWarnings } from './spellings.ts';
import { isNote } from './quotes.ts';
import { isActionVerb } from './actions.ts';
import { diagnosticAt, ParseError, type Diagnostic } from './diagnostic.ts';
import { faultForms } from './faults.ts';
import { matchAny, withoutArticles } from './form.ts';
import { limits } from './limits.ts';
import { withNamesakesMarked } from './namesakes.ts';
import { parseSentence, parseSubjects } from './parse-sentence.ts';
import type { Declaration, Expectation, LineWarning, ScheduledFault, Script } from './script.ts';
import { findHost, hostNamed } from './services.ts';
import { settingForms, type Settings } from './settings.ts';
import { normalizedLines, splitSentences, tokenize, type SourceSentence, type Token } from './tokens.ts';

/** The first stage of the pipeline. The script has the sentences that parse, and each of the others has a diagnostic. */
export function parseText(text: string): { script: Script; diagnostics: Diagnostic[] } {
  const tooLong = checkLength(text);
  if (tooLong) return { script: emptyScript(), diagnostics: [tooLong] };
  const [quoted, lines] = [normalizedLines(text), sourceLines(text)];
  const { script, errors } = parseLines(lines);
  const sentences = splitSentences(quoted);
  const spellings = spellingsIn(script, sentences);
  if (spellings.size > 0) script.spellings = spellings;
  if (lines.join() !== quoted.join())
    for (const warning of ignoredQuoteWarnings(script, sentences)) warn(script, warning);
  return { script, diagnostics: errors.map(([{ line }, { code, message }]) => ({ line, code, message })) };
}

/** Quotes mark names, unless the text has no start and parses without them: stored texts may have them around any words. */
export function sourceLines(text: string): string[] {
  const [quoted, bare] = [normalizedLines(text), normalizedLines(text, false)];
  return quoted.join() === bare.join() || startIn(quoted) || parseLines(bare).errors.length > 0 ? quoted : bare;
}

export function checkLength(text: string): Diagnostic | undefined {
  const { lines, characters } = limits;
  const count = normalizedLines(text.slice(0, 2 * characters)).length;
  if (text.length <= characters && count <= lines) return undefined;
  const message = `That’s too long: a scenario has at most ${lines} lines and ${characters} characters`;
  return diagnosticAt(Math.min(count, lines + 1), 'limit', message);
}

interface MutableScript extends Script {
  declarations: Declaration[];
  faults: ScheduledFault[];
  expects: Expectation[];
}

function emptyScript(): MutableScript {
  return { declarations: [], settings: {}, lines: {}, faults: [], expects: [] };
}

function parseLines(lines: readonly string[]): { script: Script; errors: [SourceSentence, ParseError][] } {
  const sentences = splitSentences(lines);
  const names = guessNames(sentences);
  const start = startIn(lines);
  const script = emptyScript();
  const errors: [SourceSentence, ParseError][] = [];
  for (const sentence of sentences) {
    try {
      addSentence(script, sentence, names, start);
    } catch (error) {
      if (!(error instanceof ParseError)) throw error;
      errors.push([sentence, error]);
    }
  }
  return { script: withNamesakesMarked(script), errors };
}

function addSentence(script: MutableScript, source: SourceSentence, names: readonly string[], start?: Token): void {
  const { line, text, before, after } = source;
  const { declarations, settings, lines, faults, expects } = script;
  if (text.startsWith('#')) {
    if (script.title === undefined && declarations.length + faults.length + expects.length === 0)
      script.title = text.replace(/^[\s#]+/, '').trim();
    return;
  }
  const sentence = parseSentence(text, names, (time) => {
    const clock = time.kind === 'clock' ? time : start && time.asClock;
    return clock ? sinceStart(clock, start?.value, start?.date) : time.value;
  });
  for (const token of tokenize(text).slice(0, 'note' in sentence ? 3 : undefined)) {
    const ambiguity = ambiguityOf(token, text, start?.value);
    if (ambiguity) script.ambiguities = [...(script.ambiguities ?? []), { line, ...ambiguity }];
  }
  if ('note' in sentence) {
    if (script.notes?.length === limits.notes)
      throw new ParseError('limit', `A scenario has at most ${limits.notes} notes`);
    script.notes = [...(script.notes ?? []), sentence.note].sort((a, b) => a.atMs - b.atMs);
    return;
  }
  const on = 'declaration' in sentence ? sentence.on : 'setting' in sentence ? sentence.setting.on : undefined;
  if (on) {
    if ((settings.on ??= on) !== on)
      throw new ParseError('invalid-setting', `A scenario runs on one service, and this one is on ${settings.on}`);
    lines.on ??= line;
  }
  if ('declaration' in sentence)
    declarations.push({ line, text: `${before}${text}${after && `.${after}`}`, ...sentence.declaration });
  else if ('scheduled' in sentence) faults.push({ line, ...sentence.scheduled });
  else if ('expectation' in sentence) expects.push({ line, ...sentence.expectation });
  else if (!on) {
    const keys = Object.keys(sentence.setting) as (keyof Settings)[];
    if (keys.some((key) => settings[key] !== undefined)) throw new ParseError('duplicate', 'That’s already set');
    Object.assign(settings, sentence.setting);
    for (const key of keys) lines[key] = line;
  }
}

function warn(script: Script, warning: LineWarning): void {
  script.warnings = [...(script.warnings ?? []), warning];
}

/** `the job runs for 2 min` is about all participants, and declares none. */
const jobDuration =
  /^(?:the|each|every|its|their|one) (?:jobs?|work|tasks?|runs?|exports?|imports?|backups?) (?:run|take|last|need)s?(?: for)? (\d\S* ?[a-z]*)$/i;

const notAName =
  /^(and|but|so|then|both|all|they|each|everyone|everybody|it|he|she|we|one|another|nobody|somebody|redis|zookeeper|etcd|kubernetes|heartbeats?|set|what|who|how|when|which|why|can|if)$/;

/** Finds the participants' names without parsing, since a name may be used before its declaration. */
export function guessNames(sentences: readonly SourceSentence[]): string[] {
  const found = sentences.flatMap(({ text }) => {
    const all = withoutArticles(findHost(tokenize(text)).rest);
    const tokens = all.slice(all.findIndex(({ text }) => text === ':') + 1);
    const isFaultOrSetting = matchAny<unknown>([...faultForms, ...settingForms], tokens);
    if (isFaultOrSetting || isNote(text) || jobDuration.test(text) || /^(#|expect)/i.test(text)) return [];
    const { subjects, verbAt } = parseSubjects(tokens);
    if (!isActionVerb(tokens[verbAt]?.text)) return [];
    // A service that is called or paid has a name too. In `100 calls for 30 s`, `calls` is a noun.
    const callees = tokens.flatMap(({ text }, i) => {
      const isCall = /^(call|pay)s?$/.test(text) && tokens[i - 1]?.text !== 'of' && tokens[i - 1]?.kind !== 'number';
      return isCall ? (tokens[i + 1]?.text ?? []) : [];
    });
    const isQuoted = (name: string) => tokens.some((token) => token.isQuoted && token.text === name);
    return [...subjects, ...callees].filter(
      (name) => isQuoted(name) || (callees.includes(name) && hostNamed(name)) || !notAName.test(name),
    );
  });
  return [...new Set(found)].filter((name) => !name.startsWith('/'));
}
