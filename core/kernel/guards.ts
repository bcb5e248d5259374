/** How guards are named in traces and statecharts. */

import type { Edge } from './configuration.ts';
import { checkAnd, checkNot, type Combined } from './xstate-internals.ts';

/** `hasToken`, `done(enter)`, `isOurs & not hasLock`. */
export function guardName(guard: unknown): string {
  if (typeof guard === 'string') return guard;
  const { type, params, check, guards } = guard as Combined & { type?: string; params?: object };
  if (guards && check === checkNot) return `not ${guardName(guards[0])}`;
  if (guards) return guards.map(guardName).join(check === checkAnd ? ' & ' : ' | ');
  if (type === undefined) return 'unnamed';
  return params === undefined ? type : `${type}(${Object.values(params).map(String).join(', ')})`;
}

/** @returns the name of a transition's guard, if it has one and leads to another top-level state. */
export function leavingGuard({ source, target = [], guard }: Edge & { guard?: unknown }): string | undefined {
  const leaves = target.some((node) => node.path[0] !== source.path[0]);
  return leaves && guard !== undefined ? guardName(guard) : undefined;
}

/** Adds the guard of a step's next transition to those before it. */
export function withGuard(before: string | undefined, next: string | undefined): string | undefined {
  if (before === undefined || next === undefined) return before ?? next;
  return `${before}, ${next}`;
}
