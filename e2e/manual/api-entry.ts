/** Turns a declaration and its doc comment into an entry of the API reference. core/RECIPES.md lists the tags. */
import { posix } from 'node:path';
import ts from 'typescript';
import { checker, isOwn, membersOf, typeOf } from './api.ts';
import { readPage } from './read-page.ts';

export interface Reference {
  /** The page that is being written. */
  page: string;
  /** The address of each entry in the whole reference, from the root of the repository. */
  addresses: ReadonlyMap<ts.Symbol, string>;
}

/** A longer declaration is mostly type parameters, which an editor shows better. */
const longestSignature = 320;

/** @returns the Markdown that stands under the symbol's heading. */
export function entryOf(symbol: ts.Symbol, reference: Reference): string {
  const members = membersOf(symbol);
  const type = typeOf(symbol);
  const isRecord = !type.isUnion() && type.getCallSignatures().length === 0;
  const isType = (symbol.flags & ts.SymbolFlags.Type) !== 0;
  const isListed = isRecord && members.some((member) => isType || commentOf(member, reference) !== '');
  return [
    commentOf(symbol, reference),
    isListed ? memberList(symbol, members, reference) : signatureBlock(symbol),
    ...taggedParagraphs(symbol, reference),
  ]
    .filter((part) => part !== '')
    .join('\n\n');
}

/** Members that have an entry of their own are left out, and so are those of a base type that has one. */
function memberList(symbol: ts.Symbol, members: readonly ts.Symbol[], reference: Reference): string {
  const baseOf = ({ declarations }: ts.Symbol): ts.Symbol | undefined => {
    const owner = ts.findAncestor(declarations![0]!.parent, (node) => ts.isStatement(node)) as ts.DeclarationStatement;
    const base = owner.name && checker.getSymbolAtLocation(owner.name);
    const isWhole = base && membersOf(base).every(({ name }) => members.some((member) => member.name === name));
    return isWhole && base !== symbol && reference.addresses.has(base) ? base : undefined;
  };
  const items = members
    .filter((member) => !baseOf(member) && !reference.addresses.has(member))
    .map((member) => {
      const text = [commentOf(member, reference), ...taggedParagraphs(member, reference)]
        .filter((part) => part !== '')
        .reduce(
          (all, part) => all + (all === '' ? '' : /^(```|- )/.test(part) || all.endsWith('```') ? '\n\n' : ' ') + part,
          '',
        );
      return `- ${code(memberDeclaration(member))}${text && `: ${text.replace(/\n(?=.)/g, '\n  ')}`}`;
    });
  const bases = [...new Set(members.flatMap((member) => baseOf(member) ?? []))];
  const inherited = bases.map((base) => linkTo(base.name, base, reference)).join(' and ');
  return [inherited && `\`${symbol.name}\` includes everything in ${inherited}.`, items.join('\n')].join('\n\n').trim();
}

const code = (text: string): string => (text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``);

function memberDeclaration(member: ts.Symbol): string {
  const declared = textOf(member.declarations![0]!)
    .replace(/\s+/g, ' ')
    .replace(/^readonly |;$| \| undefined(?=;$)|;(?= })/g, '');
  if (declared.length <= longestSignature / 3) return declared;
  return callsOf(member)[0] ?? member.name + (member.flags & ts.SymbolFlags.Optional ? '?' : '');
}

function signatureBlock(symbol: ts.Symbol): string {
  const nodes = symbol
    .declarations!.filter(isOwn)
    .map((node) => (ts.isVariableDeclaration(node) ? node.parent.parent : node));
  const declared = nodes.map(textOf).join('\n');
  const signature = declared.length <= longestSignature ? declared : callsOf(symbol).join('\n');
  const isUnionOfNames = signature === '' && typeOf(symbol).isUnion() && !declared.includes('{');
  return signature || isUnionOfNames ? `\`\`\`ts signature\n${signature || declared}\n\`\`\`` : '';
}

const printer = ts.createPrinter({ removeComments: true });

function textOf(node: ts.Node): string {
  return printer
    .printNode(ts.EmitHint.Unspecified, node, node.getSourceFile())
    .replace(/^(export )?(default )?(declare )?|ZootropeDesign\.|import\([^)]*\)\./g, '')
    .replace(/^( {4})+/gm, (indent) => indent.slice(indent.length / 2));
}

/** @returns how a function is called, with the names of its parameters and without their types. */
function callsOf(symbol: ts.Symbol): string[] {
  const calls = typeOf(symbol)
    .getNonNullableType()
    .getCallSignatures()
    .map(({ declaration }) => {
      const parameters = (declaration!.parameters as readonly ts.ParameterDeclaration[]).map(
        ({ name, questionToken, dotDotDotToken }) =>
          `${dotDotDotToken ? '...' : ''}${name.getText()}${questionToken ? '?' : ''}`,
      );
      return `${symbol.name}(${parameters.join(', ')})`;
    });
  return [...new Set(calls)];
}

function commentOf(symbol: ts.Symbol, reference: Reference): string {
  return markdownOf(symbol.getDocumentationComment(checker), reference);
}

/** Joins the lines of each paragraph, and resolves `{@link NAME}`. */
function markdownOf(parts: readonly ts.SymbolDisplayPart[] | undefined, reference: Reference): string {
  return ts
    .displayPartsToString([...(parts ?? [])])
    .replace(/\{@link ([\w.]+) ?\}/g, (_, name: string) => {
      const entry = [...reference.addresses].filter(([, address]) =>
        address.endsWith(`#${name.replace('.', '').toLowerCase()}`),
      );
      const [symbol] = entry.find(([, address]) => address.startsWith(reference.page)) ?? entry[0] ?? [];
      return linkTo(name, symbol, reference);
    })
    .split(/(^```[^]*?^```)/m)
    .map((piece, at) => (at % 2 === 1 ? piece : piece.replace(/(?<=[^\n|])\n *(?=[^\s|])(?!- |\d+\. )/g, ' ')))
    .join('')
    .trim();
}

function linkTo(name: string, symbol: ts.Symbol | undefined, { page, addresses }: Reference): string {
  const address = symbol && addresses.get(symbol);
  if (!address) throw new Error(`${page}: a doc comment links to ${name}, which has no entry`);
  return `[\`${name}\`](${relative(page, address)})`;
}

function relative(page: string, address: string): string {
  return address.startsWith(`${page}#`) ? address.slice(page.length) : posix.relative(posix.dirname(page), address);
}

function taggedParagraphs(symbol: ts.Symbol, reference: Reference): string[] {
  const tagged = (tag: string): string[] =>
    symbol.getJsDocTags(checker).flatMap(({ name, text }) => (name === tag ? markdownOf(text, reference) : []));
  const parameters = tagged('param').map((text) => text.replace(/^(\S+) /, '- `$1`: '));
  const paragraphs = [
    [...new Set(parameters)].join('\n'),
    ...tagged('default').map((text) => `The default is ${text.replace(/\.$/, '')}.`),
    ...tagged('returns').map((text) => `Returns ${text}`),
    ...tagged('throws').map((text) => `Throws ${text.replace(/^\{(\w+)\}/, '`$1`')}`),
    ...tagged('example'),
    ...tagged('see').map((address) => `See ${guideLink(address.replace(/\s/g, ''), reference.page)}.`),
  ];
  return [...new Set(paragraphs)].filter((text) => text !== '');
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
