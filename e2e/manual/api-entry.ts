/** Turns a declaration and its doc comment into an entry of the API reference. core/RECIPES.md lists the tags. */
import { posix } from 'node:path';
import ts from 'typescript';
import {
  callDeclarationsOf,
  isReadable,
  memberSignatures,
  nameOf,
  signatureOf,
  type HasEntry,
} from './api-signature.ts';
import { checker, membersOf, typeOf } from './api.ts';
import { readPage } from './read-page.ts';

export interface Entry {
  /** As in its heading, such as `ZooKeeper.create`. */
  name: string;
  symbol: ts.Symbol;
  file: string;
  anchor: string;
}

export interface Reference {
  /** The page that is being written. */
  page: string;
  /** Those of the whole reference. The page's own come first. */
  entries: readonly Entry[];
}

const entryTest =
  ({ entries }: Reference): HasEntry =>
  (symbol) =>
    entries.some((entry) => entry.symbol === symbol);

/** @returns the Markdown that stands under the symbol's heading. */
export function entryOf(symbol: ts.Symbol, reference: Reference): string {
  const type = typeOf(symbol);
  const members = type.isUnion() ? [] : membersOf(type);
  const isType = (symbol.flags & ts.SymbolFlags.Type) !== 0;
  const isOfKnownType = !isType && entryTest(reference)(type.aliasSymbol ?? type.symbol);
  const isListed = !isOfKnownType && members.some((member) => isType || isDocumented(member));
  const isCalled = !isType && callDeclarationsOf(symbol).length > 0;
  const signature = isListed && !isCalled ? '' : signatureOf(symbol, entryTest(reference));
  const { parameters, sentences, examples } = tagsOf(symbol, reference);
  return paragraphs([
    signature && `\`\`\`ts signature\n${signature}\n\`\`\``,
    commentOf(symbol, reference),
    parameters,
    isListed ? memberList(symbol, members, `\`${symbol.name}\` includes`, reference) : optionList(symbol, reference),
    sentences.join(' '),
    ...examples,
  ]);
}

const paragraphs = (parts: readonly string[]): string => parts.filter((part) => part !== '').join('\n\n');

const isDocumented = (symbol: ts.Symbol): boolean =>
  symbol.getDocumentationComment(checker).length + symbol.getJsDocTags(checker).length > 0;

/** @returns the members of a function's `options`, if their type has no entry of its own. */
function optionList(symbol: ts.Symbol, reference: Reference): string {
  const options = callDeclarationsOf(symbol)[0]?.parameters.find((parameter) => nameOf(parameter) === 'options');
  if (!options?.type || isReadable(options.type, entryTest(reference))) return '';
  const type = checker.getTypeFromTypeNode(options.type);
  const optionality = ({ flags }: ts.Symbol): number => flags & ts.SymbolFlags.Optional;
  const members = type.isUnion() ? [] : membersOf(type).sort((a, b) => optionality(a) - optionality(b));
  return members.some(isDocumented) ? memberList(symbol, members, 'The options also include', reference) : '';
}

/** A member is explained once: under its own heading, under the type that declares it, or else in this list. */
function memberList(symbol: ts.Symbol, members: readonly ts.Symbol[], includes: string, reference: Reference): string {
  const hasEntry = entryTest(reference);
  const baseOf = ({ declarations }: ts.Symbol): ts.Symbol | undefined => {
    const owner = ts.findAncestor(declarations![0]!.parent, (node) => ts.isStatement(node)) as ts.DeclarationStatement;
    const base = owner.name && checker.getSymbolAtLocation(owner.name);
    return base && base !== symbol && base.flags & ts.SymbolFlags.Type && hasEntry(base) ? base : undefined;
  };
  // An error's `name` only repeats its heading, unless a comment says more.
  const isNoise = (member: ts.Symbol) =>
    symbol.flags & ts.SymbolFlags.Class && member.name === 'name' && !isDocumented(member);
  const items = members
    .filter((member) => !baseOf(member) && !hasEntry(member) && !isNoise(member))
    .map((member) => memberItem(member, reference));
  const inherited = [...new Set(members.flatMap((member) => baseOf(member) ?? []))].map((base) => {
    const names = members.filter((member) => baseOf(member) === base).map(({ name }) => name);
    const isWhole = membersOf(typeOf(base)).every(({ name }) => members.some((member) => member.name === name));
    const part = isWhole ? 'everything in' : `${listed(names.map((name) => `\`${name}\``))} from`;
    return `${part} ${linkTo(base.name, reference, base)}`;
  });
  const sentence = `${includes} ${listed(inherited)}.`;
  return paragraphs([items.join('\n'), inherited.length > 0 ? sentence : '']);
}

const listed = (items: readonly string[]): string => new Intl.ListFormat('en-GB').format(items);

function memberItem(member: ts.Symbol, reference: Reference): string {
  const code = (text: string): string => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``);
  const { parameters, sentences, examples } = tagsOf(member, reference);
  const comment = commentOf(member, reference);
  const prose = [comment, sentences.join(' ')].join(comment.includes('\n') ? '\n\n' : ' ').trim();
  const text = paragraphs([`${prose && `: ${prose}`}${parameters && `\n${parameters}`}`, ...examples]);
  const signatures = memberSignatures(member, entryTest(reference)).map(code).join(' or ');
  return `- ${signatures}${text.replace(/\n(?=.)/g, '\n  ')}`;
}

function commentOf(symbol: ts.Symbol, reference: Reference): string {
  return markdownOf(symbol.getDocumentationComment(checker), reference);
}

/** Joins the lines of each paragraph, and resolves `{@link NAME}`. */
function markdownOf(parts: readonly ts.SymbolDisplayPart[] | undefined, reference: Reference): string {
  return ts
    .displayPartsToString([...(parts ?? [])])
    .replace(/\{@link ([\w.]+) ?\}/g, (_, name: string) => linkTo(name, reference))
    .split(/(^```[^]*?^```)/m)
    .map((piece, at) => (at % 2 === 1 ? piece : piece.replace(/(?<=[^\n|])\n *(?=[^\s|])(?!- |\d+\. )/g, ' ')))
    .join('')
    .trim();
}

function linkTo(name: string, { page, entries }: Reference, symbol?: ts.Symbol): string {
  const entry = entries.find((each) => (symbol ? each.symbol === symbol : each.name === name));
  if (!entry) throw new Error(`${page}: a doc comment links to ${name}, which has no entry`);
  return `[\`${name}\`](${relative(page, `${entry.file}#${entry.anchor}`)})`;
}

function relative(page: string, address: string): string {
  return address.startsWith(`${page}#`) ? address.slice(page.length) : posix.relative(posix.dirname(page), address);
}

/** Overloads may repeat a tag, which is then shown once. */
function tagsOf(
  symbol: ts.Symbol,
  reference: Reference,
): { parameters: string; sentences: string[]; examples: string[] } {
  const tagged = (tag: string): string[] => [
    ...new Set(
      symbol.getJsDocTags(checker).flatMap(({ name, text }) => (name === tag ? markdownOf(text, reference) : [])),
    ),
  ];
  const guides = tagged('see').map((address) => guideLink(address.replace(/\s/g, ''), reference.page));
  return {
    parameters: tagged('param')
      .map((text) => text.replace(/^(\S+) /, '- `$1`: '))
      .join('\n'),
    sentences: [
      ...tagged('default').map((text) => `The default is ${text.replace(/\.$/, '')}.`),
      ...tagged('returns').map((text) => `Returns ${text}`),
      ...tagged('throws').map((text) => `Throws ${text.replace(/^\{(\w+)\}/, '`$1`')}`),
      ...(guides.length > 0 ? [`See ${guides.join(' and ')}.`] : []),
    ],
    examples: tagged('example'),
  };
}

/** @param address a page of the manual, from the root of the repository. A link is named after its heading. */
function guideLink(address: string, page: string): string {
  const [file = '', anchor] = address.split('#');
  const { sections, anchors } = readPage(file);
  // The first section is the text above the title, and has no anchor.
  const section = sections[anchor === undefined ? 1 : anchors.indexOf(anchor) + 1];
  if (!section?.heading) throw new Error(`${page}: a doc comment refers to ${address}, which doesn't exist`);
  return `[${section.heading}](${relative(page, address)})`;
}
