/** What the source says about the line at which an error ended a function. */

import type { AnyNode, Program } from 'acorn';
import { findNodeAt, fullAncestor } from 'acorn-walk';
import { propertyName } from './source-names.ts';

const spans = ({ loc }: AnyNode, line: number): boolean => loc!.start.line <= line && line <= loc!.end.line;
const isFunction = ({ type }: AnyNode): boolean => type.includes('Function');

/** Whether nothing would have followed this line: in its statement, in its function, or in a caller of that function. */
export function isLastStep(program: Program, line: number): boolean {
  let isLast = true;
  fullAncestor(program, (node, _, ancestors) => {
    if (!spans(node, line) || !ancestors.some(isFunction)) return;
    const parent = ancestors.at(-2)!;
    if (goesOnAfter(node, parent, line) || (isFunction(node) && isCalledByName(program, node, parent))) isLast = false;
  });
  return isLast;
}

function goesOnAfter(node: AnyNode, parent: AnyNode, line: number): boolean {
  if (node.type === 'BlockStatement') return node.body.findIndex((each) => spans(each, line)) < node.body.length - 1;
  if (node.type === 'MemberExpression') return propertyName(node) === 'then';
  if (node.type !== 'AwaitExpression') return /^(DoWhile|While|For\w*)Statement$/.test(node.type);
  // Anything else uses the result.
  return !['ExpressionStatement', 'ReturnStatement', 'ArrowFunctionExpression'].includes(parent.type);
}

function isCalledByName(program: Program, declared: AnyNode, parent: AnyNode): boolean {
  const id = declared.type === 'FunctionDeclaration' ? declared.id : parent.type === 'VariableDeclarator' && parent.id;
  if (!id || id.type !== 'Identifier') return false;
  const isCall = (_: string, node: AnyNode): boolean =>
    node.type === 'CallExpression' && node.callee.type === 'Identifier' && node.callee.name === id.name;
  return findNodeAt(program, undefined, undefined, isCall) !== undefined;
}

/** @returns a test of whether another line is in the outermost function around this one. */
export function inSameFunction(program: Program, line: number): (other: number) => boolean {
  const around: AnyNode[] = [];
  fullAncestor(program, (node) => isFunction(node) && spans(node, line) && around.push(node));
  return (other) => around.some((node) => spans(node, other));
}
