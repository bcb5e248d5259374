/** Ties a chart to the code that it covers. */
import type { Stage, StageMachine } from '../../stage/stage.ts';
import { hasHappened, type Instant, valueAt } from '../../stage/track.ts';
import { machineWords } from '../word-table.ts';

/** A line of code that deserves a remark, in the terms of a machine. */
export interface ChartRemark {
  /** `change`: it differs from the lesson's first run, and may or may not help. */
  kind: 'bug' | 'fix' | 'change';
  code: string;
  /** Follows the code. */
  words: string;
  /** The `arrowKey` of the transition that the line causes, if there is one. */
  arrow?: string;
  /** That arrow's words, if the line adds only one of its triggers. */
  label?: string;
}

/** @returns the line at fault in any process that runs the machine, from when its card shows it; or else a changed line. */
export function remarkOf(stage: Stage, machine: StageMachine, now: Instant): ChartRemark | undefined {
  const { flaws, fixes = {}, changes = {} } = machineWords[machine.id] ?? {};
  const listings = stage.boxes.flatMap((box) =>
    box.kind !== 'zookeeper' && box.listing && !box.listing.title && runs(machine, box.id)
      ? { ...box.listing, isMain: stage.machines?.find((other) => runs(other, box.id)) === machine }
      : [],
  );
  for (const { blame, lines, isMain } of listings) {
    if (!blame?.note || !hasHappened(blame.from, now)) continue;
    const flaw = flaws?.[blame.note] ?? (isMain ? { words: blame.note } : undefined);
    if (flaw) return { kind: 'bug', ...flaw, code: excerptOf(lines[blame.line]!.text) };
  }
  const changed = listings.flatMap(({ lines, isMain }) =>
    lines.flatMap(({ text, changed }) => (changed && isMain ? excerptOf(text) || [] : [])),
  );
  // A change that ends in harm is no fix.
  const isHarmless = !stage.steps.some(({ isHarm }) => isHarm);
  for (const [kind, table] of [
    ['fix', isHarmless ? fixes : {}],
    ['change', changes],
  ] as const)
    for (const [part, remark] of Object.entries(table)) {
      const code = changed.find((line) => line.includes(part));
      if (code !== undefined) return { kind, ...remark, code };
    }
  // A story shows its changed lines beside the chart.
  if (stage.isStory || changed[0] === undefined) return undefined;
  return { kind: 'change', code: changed[0], words: 'is new in this run' };
}

function runs({ actors }: StageMachine, box: string): boolean {
  return actors.some((actor) => actor.box === box);
}

/** @returns the line of code that a card is on. A crowd is on many. */
export function currentCode({ boxes }: Stage, id: string, now: Instant): string | undefined {
  const box = boxes.find((other) => other.id === id);
  const line = box?.kind === 'card' && !box.listing.title ? box.listing.lines[valueAt(box.line, now) ?? -1] : undefined;
  return line && excerptOf(line.text);
}

/** Drops the line number, the indent, the comment, and a bracket that an earlier line opened. A call that continues is only named. */
function excerptOf(line: string): string {
  return line
    .replace(/^ *\d+ |(#|\/\/).*/g, '')
    .trim()
    .replace(/^\} /, '')
    .replace(/^([^(]*\([^(]*\))\);$/, '$1')
    .replace(/^([^(]*)\);?$/, '$1')
    .replace(/^.*?([\w.]+)\($/, '$1(…)');
}
