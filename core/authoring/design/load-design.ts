import { designNames, narrator } from '../../machines/program/design-protocol.ts';
import { parseProgram } from '../sandbox/instrument.ts';
import { ProgramError } from '../sandbox/program-error.ts';
import type { Sandbox } from '../sandbox/sandbox.ts';
import { sourceNames } from '../sandbox/source-names.ts';
import { SandboxedCase } from './design-case.ts';
import type { Design, DesignCase } from './design.ts';
import { findingsOf, inCase, warningsOf } from './findings.ts';
import { turnCache } from './turn-cache.ts';

/**
 * Runs every case as written, and judges it.
 *
 * @param sandbox opened for a design, and used for no other.
 * @throws {ProgramError} if the code has a mistake or exceeds a limit.
 */
export function loadDesign(sandbox: Sandbox, source: string): Design {
  const code = source.replace(/\r\n?/g, '\n');
  sandbox.load({ code }, [...designNames, 'setTimeout', 'setInterval', 'setImmediate']);
  const names = sourceNames(parseProgram(code, 'code', 'design'));
  const turns = turnCache(sandbox);
  const load = (index: number): DesignCase => valid(new SandboxedCase(turns, names, index));
  const first = load(0);
  const cases = [first, ...first.plan.cases.slice(1).map((_, index) => load(index + 1))];
  return { cases, findings: findingsOf(cases), warnings: cases.flatMap(warningsOf) };
}

function valid(each: DesignCase): DesignCase {
  const { error } = each.asWritten;
  if (error) throw new ProgramError(inCase(each, error.message), 'code', error.line);
  if (each.plan.starts.every(({ who }) => who === narrator))
    throw new ProgramError(
      inCase(each, 'Nothing happens. Start a participant: at(0, who, async () => { … }).'),
      'code',
      1,
    );
  return each;
}
