import type { DesignPlan, Disturbance } from '../../machines/program/design-protocol.ts';
import { roundToMicros } from '../../simulator/scenario/faults.ts';

/** @returns the code that has these effects when it is appended to the design. */
export function linesOf(plan: DesignPlan, disturbances: readonly Disturbance[]): string[] {
  return disturbances.map((disturbance) => `${callOf(plan, disturbance)};`);
}

function callOf(plan: DesignPlan, each: Disturbance): string {
  const name = (id: string): string => nameLiteral(plan, id);
  const nth = (count: number): string => (count === 1 ? '' : `, { nth: ${count} }`);
  const at = (atMs: number, call: string): string => `at(${timeLiteral(atMs)}, () => ${call})`;
  switch (each.kind) {
    case 'runUntil':
      return `runUntil(${timeLiteral(each.atMs)})`;
    case 'seed':
      return `fault.seed(${each.seed})`;
    case 'start': {
      const { who } = plan.starts[each.start]!;
      const count = plan.starts.slice(0, each.start + 1).filter((start) => start.who === who).length;
      return `fault.startAt(${name(who)}, ${timeLiteral(each.atMs)}${nth(count)})`;
    }
    case 'skew': {
      const call = `fault.skew(${name(each.who)}, ${timeLiteral(Math.abs(each.byMs)).replace("'", each.byMs < 0 ? "'-" : "'")})`;
      return each.atMs === 0 ? call : at(each.atMs, call);
    }
    case 'drop':
    case 'fail':
      return `fault.${each.kind}(${name(each.who)}, ${name(each.other)}${nth(each.nth)})`;
    case 'delay':
    case 'duplicate':
      return `fault.${each.kind}(${name(each.who)}, ${name(each.other)}, ${timeLiteral(each.forMs)}${nth(each.nth)})`;
    case 'kill':
      return at(
        each.atMs,
        `fault.kill(${name(each.who)}${each.forMs === undefined ? '' : `, { restartAfter: ${timeLiteral(each.forMs)} }`})`,
      );
    case 'pause':
      return at(each.atMs, `fault.pause(${name(each.who)}, ${timeLiteral(each.forMs)})`);
    case 'partition':
      return at(each.atMs, `fault.partition(${name(each.who)}, ${name(each.other)}, ${timeLiteral(each.forMs)})`);
  }
}

function nameLiteral({ columns }: DesignPlan, id: string): string {
  const { name, title } = columns.find((column) => column.id === id)!;
  const isUnique = columns.filter((column) => column.name === name).length === 1;
  return `'${(isUnique ? name : title).replace(/['\\]/g, String.raw`\$&`)}'`;
}

/** Exact, in the largest unit that reads well. */
function timeLiteral(time: number | undefined): string {
  if (time === undefined) return 'Infinity';
  const ms = roundToMicros(time);
  if (ms === 0) return '0';
  if (ms % 3_600_000 === 0) return `'${ms / 3_600_000}h'`;
  if (ms % 60_000 === 0) return `'${ms / 60_000}min'`;
  return ms >= 1000 ? `'${Number((ms / 1000).toFixed(6))}s'` : `'${ms}ms'`;
}
