/** Names are matched by id, and shown as they were first declared. */
import { writtenName } from '../../../text/names.ts';
import { withoutArticles } from './form.ts';
import { isNote } from './quotes.ts';
import { eventsIn, type LineWarning, type Script, type Spelling } from './script.ts';
import { hostNamed } from './services.ts';
import { tokenize, type SourceSentence, type Token } from './tokens.ts';

const isGroup = (word: string): boolean => /^(?:(?:no|some|every)body|everyone)$/.test(word);

export type Spelled = Pick<Script, 'spellings'>;

/** @returns a name as it is typed in a sentence: `ana`, `S3`, `"Billing A"`. */
export function typedName(id: string, { spellings }: Spelled): string {
  const { name, isQuoted } = spellings?.get(writtenName(id)) ?? { name: writtenName(id) };
  return isQuoted ? `"${name}"` : name;
}

/** @returns what clients write, as it is typed in a sentence: `the report`, `S3`, `/report`. */
export function typedStore(id: string, script: Spelled): string {
  const hasArticle = script.spellings?.get(id)?.hasArticle ?? !id.startsWith('/');
  return `${hasArticle ? 'the ' : ''}${typedName(id, script)}`;
}

/** @param sentences with their quotes. */
export function spellingsIn(script: Script, sentences: readonly SourceSentence[]): Map<string, Spelling> {
  const spellings = new Map<string, Spelling>();
  const seen = new Set<string>();
  const add = (id: string, tokens: readonly Token[], isStore = false) => {
    if (seen.has(id)) return;
    seen.add(id);
    const exact = tokens.findIndex(({ text }) => text === id);
    const at = exact >= 0 ? exact : tokens.findIndex((token) => token.isQuoted && quotedWords(token).join() === id);
    const { spelling: name, isQuoted = false } = tokens[at] ?? {};
    if (name === undefined) return;
    const isProper = name === name.toUpperCase() || (isStore && (/[-_\d]/.test(id) || hostNamed(id) !== undefined));
    if (isQuoted || isProper || name !== id)
      spellings.set(id, { name, isQuoted, hasArticle: tokens[at - 1]?.text === 'the' });
  };
  for (const { line, names, isCrowd, actions } of script.declarations) {
    const tokens = tokensOn(line, sentences);
    const stem = isCrowd ? names[0]!.replace(/-1~?$/, '') : undefined;
    if (stem) add(`${stem}s`, tokens);
    const crowd = stem && spellings.get(`${stem}s`);
    for (const [at, id] of names.map(writtenName).entries()) {
      if (crowd) spellings.set(id, { ...crowd, name: `${crowd.name.slice(0, -1)}-${at + 1}` });
      add(id, tokens);
    }
    for (const action of actions) {
      if ('what' in action) add(action.what, tokens, true);
      if ('target' in action) add(writtenName(action.target), tokens);
    }
  }
  // A diagnostic quotes a name that nothing declares.
  for (const statement of [...script.faults, ...script.expects]) {
    const ids = [
      ...('fault' in statement ? statement.fault.targets : []),
      ...eventsIn(statement).map(({ who }) => who),
    ];
    for (const id of ids) if (!seen.has(id) && !isGroup(id)) add(id, tokensOn(statement.line, sentences));
  }
  return spellings;
}

/** `"ana and bo" take /lock` is valid without its quotes, and so declares two. */
export function ignoredQuoteWarnings({ declarations }: Script, sentences: readonly SourceSentence[]): LineWarning[] {
  return declarations.flatMap(({ line, names }) =>
    tokensOn(line, sentences).flatMap((token): LineWarning[] => {
      const parts = quotedWords(token).filter((word) => names.includes(word));
      if (parts.length < 2 && !parts.some(isGroup)) return [];
      const says =
        parts.length < 2
          ? `In an expectation, “${token.spelling}” is about all participants. Choose another name.`
          : `“${token.spelling}” is read as ${parts.length} names. For one name, use single quotes: '${token.spelling}'.`;
      return [{ line, code: 'ambiguous-name', says }];
    }),
  );
}

function tokensOn(line: number, sentences: readonly SourceSentence[]): Token[] {
  return sentences.flatMap((sentence) =>
    sentence.line === line && !isNote(sentence.text) ? tokenize(sentence.text) : [],
  );
}

/** What a quoted name amounts to in the middle of a sentence whose quotes are ignored. */
function quotedWords({ isQuoted, spelling }: Token): string[] {
  const words = isQuoted ? withoutArticles(tokenize(`${spelling} …`)) : [];
  return words.slice(0, -1).map(({ text }) => text);
}
