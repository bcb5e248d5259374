import { lessons } from '../../../lessons/index.ts';
import { readSeed } from '../../../lessons/kit/choose.ts';
import {
  type AttributeReader,
  isFenced,
  isPrebuilt,
  ownText,
  stopsFor,
  textStops,
} from '../../../lessons/kit/element/attributes.ts';
import { newNamesIn } from '../../../lessons/kit/element/new-names.ts';
import { requestedBeat } from '../../../lessons/kit/element/primer-attributes.ts';
import { requestedRun } from '../../../lessons/kit/element/requested-run.ts';
import { unknownLesson } from '../../../lessons/kit/element/unknown-lesson.ts';
import { defaultKnobs } from '../../../lessons/kit/knobs.ts';
import { baseline, variantOf } from '../../../lessons/kit/model.ts';
import { primers } from '../../../lessons/primers.ts';
import { diagnosticAt } from '../../authoring/language/parse/diagnostic.ts';
import { primerNamed } from '../../embedding/fence/primer-runs.ts';
import { catalog, readFigureText, storyBeats } from '../views/package-data.ts';
import { parseText } from '../../authoring/language/parse/parse-text.ts';
import type { LineWarning } from '../../authoring/language/parse/script.ts';
import { checkFigure } from './check-figure.ts';
import { isExpectation, type PageElement } from './elements.ts';
import { lostLetter } from './fences.ts';
import { readElement } from '../../embedding/fence/read-spec.ts';
import { type Proof, proofOf, prove, type ProveOptions } from '../../authoring/language/prove.ts';
import type { Gap } from '../../text/verdict.ts';
import { unknownAttributes } from './unknown-attributes.ts';

export interface CheckedElement {
  /** Its lines count from the opening tag, where mistakes in attributes are reported. */
  proof: Proof;
  text: string;
  /** Why the figure that was meant could not be checked. That fails, unless `isIllustration`. */
  skipped?: readonly Gap[];
  /** It has no visible expectation and no typo, so a part that the page computes leaves no claim unchecked. */
  isIllustration?: boolean;
  warnings?: LineWarning[];
}

/** Without these, nothing is known about an element's run. */
const essential = ['...', 'lesson', 'variant', 'machine', 'content'];
/** These change how a run is drawn, and not the run. */
const drawingOnly = ['beat', 'at', 'names', 'view'];
const optional = ['seed', 'knobs', 'do', ...drawingOnly];

/** Checks an element with the functions that it runs in a browser, and its text as that of a fence. */
export function checkElement(
  element: PageElement,
  options: Pick<ProveOptions, 'seeds' | 'ticks' | 'onSeed'>,
): CheckedElement {
  const { attributes, content, isClosed, misspeltTag } = element;
  if (misspeltTag !== undefined) {
    const gap = { code: 'misspelt', says: `<${misspeltTag}> is not drawn.`, advice: 'Name it <zootrope-figure>.' };
    return { proof: withoutClaims(), text: '', skipped: [gap] };
  }
  const read: AttributeReader = (name) => attributes.get(name) ?? null;
  const shown = ownText(read, content);
  const text = withExpectations(shown, content);
  const computed = element.computed.filter((name) =>
    name === 'content' ? !attributes.has('lesson') : [...essential, ...optional].includes(name),
  );
  const names = [...new Set(computed)].map((name) => ({ '...': 'attributes', content: 'text' })[name] ?? `"${name}"`);
  // After a typo, the figure that was checked isn't the one that was meant. Any other attribute may be the page's own.
  const unknown = unknownAttributes([...attributes.keys(), ...element.computed.filter((name) => name !== 'content')]);
  const flaws = unknown.flatMap(({ says, isMisspelt }): Gap[] =>
    isMisspelt ? [{ code: 'misspelt', says, advice: 'Correct the attribute.' }] : [],
  );
  const lost = lostLetter([content, ...attributes.values()].join(''));
  if (lost) flaws.push(lost);
  const skipped = [...flaws, ...(names.length > 0 ? [computedGap(names, computed.includes('content'))] : [])];
  const isClaimUnchecked = /\bexpect\b/i.test(content) && computed.some((name) => !drawingOnly.includes(name));
  const result = (proof: Proof): CheckedElement => ({
    proof,
    text,
    warnings: unknown.flatMap(({ says, isMisspelt }) =>
      isMisspelt ? [] : { line: 1, code: 'unknown-attribute', says },
    ),
    ...(skipped.length > 0 && { skipped, isIllustration: flaws.length === 0 && !isClaimUnchecked }),
  });
  // A primer's beat chooses its run.
  const needed = primerNamed(catalog, attributes.get('lesson')) ? [...essential, 'beat'] : essential;
  if (computed.some((name) => needed.includes(name))) return result(withoutClaims());
  try {
    if (!isClosed) throw new RangeError('it has no </zootrope-figure>, so it hides what follows');
    const asFence = (): Proof => checkFigure(readElement(read, text, 1), { ...options, draws: false });
    if (isFenced(read, shown)) return result(asFence());
    if (shown === '') {
      checkLesson(read);
      return result(text === '' ? withoutClaims() : asFence());
    }
    const proof = prove(text, { ...options, seed: readSeed(read('seed') || '7') });
    if (proof.played.figure) textStops(read, proof.played.figure, '');
    return result(proof);
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
    return result(withoutClaims(`zootrope-figure: ${error.message}`));
  }
}

/** A browser takes other text in a lesson's element for a fallback, but its expectations are claims all the same. */
function withExpectations(shown: string, content: string): string {
  const own = shown.split('\n');
  const text = content.split('\n').map((line, at) => own[at] || (isExpectation(line) ? line : ''));
  return shown === '' && !text.some(Boolean) ? '' : text.join('\n');
}

function computedGap(names: readonly string[], hasTemplate: boolean): Gap {
  const braces = hasTemplate ? ' Braces such as “{{”, and “<%”, are read as a template’s code.' : '';
  const says = `The page computes this element’s ${names.join(' and ')}.${braces}`;
  return { code: 'computed', says, advice: 'Write the value out to have it checked.' };
}

/** @throws {RangeError} with the note that the element would show. */
function checkLesson(read: AttributeReader): void {
  const id = read('lesson') ?? '';
  const primer = primerNamed(catalog, id);
  if (primer) return void requestedBeat(read, primer, storyBeats(primer));
  const known = [...lessons, ...primers].map((lesson) => lesson.id);
  const lesson = lessons[known.indexOf(id)];
  if (!lesson) throw new RangeError(unknownLesson(id, known));
  const run = requestedRun(lesson, read);
  const editions = { seed: lesson.seed, ...(lesson.earlier && { earlier: Object.keys(lesson.earlier.knobs) }) };
  const knobs = defaultKnobs(lesson, variantOf(lesson, baseline));
  const isStoryRun = (read('variant') ?? baseline) === baseline && isPrebuilt(read, editions, { knobs });
  // Only their numbers are checked.
  const beats = readFigureText(lesson).stops.map((stop) => ({ ...stop, atMs: 0 }));
  stopsFor(read, { id, beats, ...(isStoryRun && { told: run }) }, run);
  const names = read('names');
  if (names !== null) newNamesIn(names, run.figure);
}

export function withoutClaims(...mistakes: string[]): Proof {
  const diagnostics = mistakes.map((message) => diagnosticAt(1, 'invalid-setting', message));
  return proofOf({ script: parseText('').script, diagnostics });
}
