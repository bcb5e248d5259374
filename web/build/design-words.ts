/** What the design editor completes, read from the types that the package ships for other editors. */
import { readFileSync } from 'node:fs';
import { type ESTree, parseSync } from 'rolldown/utils';
import type { ApiWord, ValueShape } from '../editor/code/vocabulary.ts';
import { dataModule, type Targets } from './target.ts';

interface TypesFile {
  text: string;
  /** The interfaces and aliases of the namespace, by name. */
  types: Map<string, ESTree.TSType | ESTree.TSInterfaceBody>;
}

type Signature = Pick<ESTree.Function, 'params' | 'returnType'>;

export function designWordTargets(root: string): Targets {
  return { 'zootrope:design-words': { kind: 'module', make: () => dataModule(designWords(root), 'words') } };
}

export function designWords(root: string): ApiWord[] {
  const path = `${root}/core/authoring/design/types/zootrope-design.d.ts`;
  const file: TypesFile = { text: readFileSync(path, 'utf8'), types: new Map() };
  const { body } = parseSync(path, file.text).program;
  for (const node of body.flatMap((each) => (each.type === 'TSModuleDeclaration' ? (each.body?.body ?? []) : []))) {
    if (node.type === 'TSInterfaceDeclaration') file.types.set(node.id.name, node.body);
    if (node.type === 'TSTypeAliasDeclaration') file.types.set(node.id.name, node.typeAnnotation);
  }
  const words = body.flatMap((node): ApiWord | [] => {
    const info = commentBefore(node, file);
    if (node.type === 'TSDeclareFunction') return { label: node.id!.name, info, ...callOf(node, file) };
    if (node.type !== 'VariableDeclaration') return [];
    const { name, typeAnnotation } = node.declarations[0]!.id as ESTree.BindingIdentifier;
    return { label: name, info, ...shapeOf(typeAnnotation, file) };
  });
  // The first overload stands for the others.
  return words.filter(({ label }, at) => words.findIndex((word) => word.label === label) === at);
}

/** @returns the first paragraph of a declaration's documentation, as plain text. */
function commentBefore({ start }: ESTree.Span, { text }: TypesFile): string | undefined {
  const before = text.slice(text.lastIndexOf('/**', start), start);
  const comment = /^\/\*\*((?:(?!\*\/)[^])*)\*\/\s*(\/\/.*\s*)?$/.exec(before)?.[1];
  return comment?.replace(/^ *\*/gm, '').trim().split('\n\n')[0]!.replaceAll('`', '');
}

function callOf({ params, returnType }: Signature, file: TypesFile): Partial<ApiWord> {
  const named = params.filter((parameter) => parameter.type === 'Identifier');
  const definitionAt = named.findIndex(({ name }) => name === 'members');
  return {
    detail: `(${named.map(({ start, end }) => file.text.slice(start, end).split(':')[0]).join(', ')})`,
    parameters: named.map(({ name, typeAnnotation }) => {
      const { members = [], strings = [] } = shapeOf(typeAnnotation, file);
      // A participant has members too, but nobody writes one as an object literal.
      return /options|members|assumptions/i.test(name) ? { members } : { strings };
    }),
    result: shapeOf(returnType, file),
    ...(definitionAt >= 0 && { definitionAt }),
  };
}

function shapeOf(node: ESTree.Node | null | undefined, file: TypesFile): ValueShape {
  const merged = (parts: readonly ESTree.Node[]): ValueShape => {
    const shapes = parts.map((part) => shapeOf(part, file));
    const [members, strings] = [
      shapes.flatMap((each) => each.members ?? []),
      shapes.flatMap((each) => each.strings ?? []),
    ];
    return { ...(members.length > 0 && { members }), ...(strings.length > 0 && { strings }) };
  };
  switch (node?.type) {
    case 'TSTypeAnnotation':
      return shapeOf(node.typeAnnotation, file);
    case 'TSUnionType':
    case 'TSIntersectionType':
      return merged(node.types);
    case 'TSConditionalType':
      return shapeOf(node.falseType, file);
    case 'TSLiteralType':
      return 'value' in node.literal && typeof node.literal.value === 'string' ? { strings: [node.literal.value] } : {};
    case 'TSInterfaceBody':
      return { members: node.body.flatMap((member) => memberOf(member, file)) };
    case 'TSTypeLiteral':
      return { members: node.members.flatMap((member) => memberOf(member, file)) };
    case 'TSTypeReference': {
      const name = file.text.slice(node.typeName.start, node.typeName.end).split('.').at(-1)!;
      const type = file.types.get(name);
      // A promise, or a mapped type such as `Remote`, has the members of its argument.
      const isWrapper = name === 'Promise' || type?.type === 'TSMappedType';
      return isWrapper ? merged(node.typeArguments?.params ?? []) : shapeOf(type, file);
    }
    default:
      return {};
  }
}

function memberOf(node: ESTree.TSSignature, file: TypesFile): ApiWord | [] {
  if (!('key' in node) || node.key.type !== 'Identifier') return [];
  const shape = node.type === 'TSMethodSignature' ? callOf(node, file) : shapeOf(node.typeAnnotation, file);
  return { label: node.key.name, info: commentBefore(node, file), ...shape };
}
