import type { Design } from '../../design/design.ts';
import { loadDesign } from '../../design/load-design.ts';
import { openDesignSandbox, withinTime } from '../sandbox.ts';
import { computeLimitMs } from './design-report.ts';

/** @throws {ProgramError} */
export async function openDesign(code: string, guest?: string): Promise<Design> {
  const sandbox = await openDesignSandbox(guest);
  return withinTime(() => loadDesign(sandbox, code), computeLimitMs);
}
