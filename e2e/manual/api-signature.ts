/** Prints declarations for the API reference. A type that the reader couldn't look up is left out or spelt out. */
import ts from 'typescript';
import { checker, isOwn, membersOf, resolved, typeOf } from './api.ts';

/** Whether a name has an entry in the reference. */
export type HasEntry = (symbol: ts.Symbol) => boolean;

const printer = ts.createPrinter({ removeComments: true });

function textOf(node: ts.Node): string {
  return printer
    .printNode(ts.EmitHint.Unspecified, node, node.getSourceFile())
    .replace(/^(export )?(default )?(declare )?/, '')
    .replace(/(import\([^)]*\)|\bZootropeDesign|\b[a-z]+)\.(?=[A-Z])/g, '')
    .replace(/(\?: [^;\n]*) \| undefined;/g, '$1;')
    .replace(/\s+/g, ' ')
    .replace(/;$|;(?= })/g, '');
}

/**
 * Whether the reader can look up every type that a declaration mentions.
 * @param scope the node whose type parameters are printed too.
 */
export function isReadable(node: ts.Node, hasEntry: HasEntry, scope = node): boolean {
  if (ts.isTypeQueryNode(node) || ts.isConditionalTypeNode(node) || ts.isMappedTypeNode(node)) return false;
  const name = ts.isTypeReferenceNode(node) ? node.typeName : ts.isImportTypeNode(node) && node.qualifier;
  const found = name && checker.getSymbolAtLocation(name);
  const declaration = found && resolved(found).declarations?.[0];
  const isPrinted = declaration && ts.findAncestor(declaration, (each) => each === scope);
  if (declaration && isOwn(declaration) && !isPrinted && !hasEntry(resolved(found))) return false;
  return !node.forEachChild((child) => !isReadable(child, hasEntry, scope));
}

/** @returns the declarations of a name, one a line, or nothing if they would tell the reader nothing. */
export function signatureOf(symbol: ts.Symbol, hasEntry: HasEntry): string {
  const nodes = symbol.declarations!.filter(isOwn);
  const isMember = ts.isTypeElement(nodes[0]!) || ts.isClassElement(nodes[0]!);
  if (isMember) return memberSignatures(symbol, hasEntry).join('\n');
  if (nodes.every((node) => isReadable(node, hasEntry)))
    return nodes.map((node) => `${textOf(ts.isVariableDeclaration(node) ? node.parent.parent : node)};`).join('\n');
  const type = typeOf(symbol);
  if (symbol.flags & ts.SymbolFlags.TypeAlias && type.isUnion()) {
    // The checker's own order depends on what it has been asked before.
    const alternatives = type.types.map((each) => shapeOf(each, hasEntry)).sort();
    return `type ${symbol.name} = ${alternatives.join(' | ')};`;
  }
  return callsOf(symbol, hasEntry)
    .map((call) => `function ${call};`)
    .join('\n');
}

function shapeOf(type: ts.Type, hasEntry: HasEntry): string {
  const name = type.aliasSymbol ?? type.getSymbol();
  const members = membersOf(type);
  if (members.length === 0 || (name && hasEntry(name))) return checker.typeToString(type).replaceAll('"', "'");
  return `{ ${members.flatMap((member) => memberSignatures(member, hasEntry)).join('; ')} }`;
}

/** @returns a field with its type, or each overload of a method. */
export function memberSignatures(member: ts.Symbol, hasEntry: HasEntry): string[] {
  const node = member.declarations![0] as ts.PropertySignature;
  if (member.flags & ts.SymbolFlags.Method) return callsOf(member, hasEntry);
  // `Partial` makes a field optional without changing its declaration.
  const isOptional = (member.flags & ts.SymbolFlags.Optional) !== 0;
  const type = node.type ? textOf(node.type) : checker.typeToString(typeOf(member));
  const shown = isOptional ? type.replace(/ \| undefined$/, '') : type;
  return [`${member.name}${isOptional ? '?' : ''}${shown.length <= 100 ? `: ${shown}` : ''}`];
}

/** @returns each way to call a function, with those of its types that are readable. */
function callsOf(symbol: ts.Symbol, hasEntry: HasEntry): string[] {
  const typed = (type: ts.TypeNode | undefined): string =>
    type && isReadable(type, hasEntry) ? `: ${textOf(type)}` : '';
  const calls = callDeclarationsOf(symbol).map((call) => {
    if (call.name && isReadable(call, hasEntry)) return textOf(call).replace(/^function /, '');
    const parameters = call.parameters
      .filter((parameter) => nameOf(parameter) !== 'this')
      .map(
        (each) =>
          `${each.dotDotDotToken ? '...' : ''}${nameOf(each)}${each.questionToken ? '?' : ''}${typed(each.type)}`,
      );
    const name = symbol.name === 'default' ? call.name!.getText() : symbol.name;
    return `${name}(${parameters.join(', ')})${typed(call.type)}`;
  });
  return [...new Set(calls)];
}

export function callDeclarationsOf(symbol: ts.Symbol): ts.SignatureDeclaration[] {
  const signatures = typeOf(symbol).getNonNullableType().getCallSignatures();
  return signatures.map(({ declaration }) => declaration as ts.SignatureDeclaration).filter(isOwn);
}

/** A parameter that is taken apart has no name of its own. */
export const nameOf = ({ name }: ts.ParameterDeclaration): string => (ts.isIdentifier(name) ? name.text : 'options');
