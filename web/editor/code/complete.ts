/** Completes names, members, options and their values. It follows variables to their declarations, and checks no types. */
import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { syntaxTree } from '@codemirror/language';
import type { EditorState } from '@codemirror/state';
import type { ApiWord, ValueShape } from './vocabulary.ts';

type SyntaxNode = ReturnType<typeof syntaxTree>['topNode'];

interface CodeScope {
  state: EditorState;
  globals: readonly ApiWord[];
  /** The declarations that are being followed, because `const a = a.b` would never end. */
  following: readonly number[];
}

const noCode = /Comment|TemplateString|RegExp|VariableDefinition|Number/;

export function completeFrom(globals: readonly ApiWord[], context: CompletionContext): CompletionResult | null {
  const { state, pos, explicit } = context;
  const scope: CodeScope = { state, globals, following: [] };
  const node = syntaxTree(state).resolveInner(pos, -1);
  if (noCode.test(node.name)) return null;
  if (node.name === 'String') {
    if (pos === node.to && /^(['"]).*\1$/.test(textOf(node, scope))) return null;
    const options = (expectedAt(node, scope)?.strings ?? []).map((label) => ({ label }));
    return { from: node.from + 1, options, validFor: /^\w*$/ };
  }
  const { from } = context.matchBefore(/[\w$]*/)!;
  const isMember = node.parent?.name === 'MemberExpression' && /^(\??\.|PropertyName)$/.test(node.name);
  if (!isMember && from === pos && !explicit) return null;
  const words = isMember ? shapeOf(node.parent!.firstChild, scope)?.members : (keysAt(node, scope) ?? globals);
  const options = (words ?? []).map(({ label, detail, info }) => ({
    label,
    ...(detail && { detail }),
    ...(info && { info }),
  }));
  return { from, options, validFor: /^[\w$]*$/ };
}

function textOf({ from, to }: SyntaxNode, { state }: CodeScope): string {
  return state.sliceDoc(from, to);
}

function named(words: readonly ApiWord[] | undefined, node: SyntaxNode | null, scope: CodeScope): ApiWord | undefined {
  return words?.find(({ label }) => node && label === textOf(node, scope));
}

/** @returns undefined unless the node is where a key of an object literal belongs. */
function keysAt(node: SyntaxNode, scope: CodeScope): ApiWord[] | undefined {
  const isKey = /^Property(Definition|Name)$/.test(node.name);
  const inner = isKey ? node.parent!.parent : /^[{,]$/.test(node.name) ? node.parent : node;
  // Until its brace is closed, the parser may take an object for the left side of an assignment.
  const object = inner?.name === 'ObjectPattern' ? inner.parent : inner?.name === 'ObjectExpression' && inner;
  return object ? (expectedAt(object, scope)?.members ?? []) : undefined;
}

/** @returns what the call around an argument, or around the value of an option, accepts there. */
function expectedAt(node: SyntaxNode, scope: CodeScope): ValueShape | undefined {
  const { parent } = node;
  if (parent?.name === 'Property') return named(expectedAt(parent.parent!, scope)?.members, parent.firstChild, scope);
  if (parent?.name !== 'ArgList') return undefined;
  const at = parent.getChildren(',').filter(({ from }) => from < node.from).length;
  return shapeOf(parent.parent!.firstChild, scope)?.parameters?.[at];
}

function shapeOf(node: SyntaxNode | null | undefined, scope: CodeScope): Partial<ApiWord> | undefined {
  switch (node?.name) {
    case 'VariableName':
      return variableShape(node, scope);
    case 'this':
      return shapeOf(definitionAround(node), scope);
    case 'MemberExpression':
      return named(shapeOf(node.firstChild, scope)?.members, node.getChild('PropertyName'), scope);
    case 'AwaitExpression':
    case 'ParenthesizedExpression':
      return shapeOf(node.getChild('Expression'), scope);
    case 'CallExpression':
      return resultOf(node, scope);
    default:
      return undefined;
  }
}

function resultOf(call: SyntaxNode, scope: CodeScope): ValueShape {
  const { result, definitionAt } = shapeOf(call.firstChild, scope) ?? {};
  const definition = call.getChild('ArgList')?.getChildren('Expression')[definitionAt ?? -1];
  const own = (definition?.getChildren('Property') ?? []).flatMap((property) => {
    const [key, parameters] = [property.getChild('PropertyDefinition'), property.getChild('ParamList')];
    return key ? { label: textOf(key, scope), detail: parameters ? textOf(parameters, scope) : undefined } : [];
  });
  return { members: [...own, ...(result?.members ?? [])] };
}

/** @returns the call, such as `store(name, { … })`, in one of whose methods the node is. */
function definitionAround(node: SyntaxNode): SyntaxNode | null {
  let inner: SyntaxNode | null = node;
  while (inner && !(inner.name === 'ObjectExpression' && inner.parent?.name === 'ArgList')) inner = inner.parent;
  return inner && inner.parent!.parent;
}

function variableShape(variable: SyntaxNode, scope: CodeScope): Partial<ApiWord> | undefined {
  const name = textOf(variable, scope);
  for (let outer = variable.parent; outer; outer = outer.parent) {
    // In `at(time, who, (me) => …)`, the parameter is the argument before its function.
    const parameter = outer.getChild('ParamList')?.getChild('VariableDefinition');
    if (parameter && textOf(parameter, scope) === name && outer.parent?.name === 'ArgList')
      return shapeOf(outer.prevSibling?.prevSibling, scope);
    const definition = outer
      .getChildren('VariableDeclaration')
      .flatMap((declaration) => declaration.getChildren('VariableDefinition'))
      .find((each) => textOf(each, scope) === name);
    if (!definition) continue;
    if (scope.following.includes(definition.from)) return undefined;
    const equals = definition.nextSibling?.name === 'Equals' ? definition.nextSibling : undefined;
    return shapeOf(equals?.nextSibling, { ...scope, following: [...scope.following, definition.from] });
  }
  return named(scope.globals, variable, scope);
}
