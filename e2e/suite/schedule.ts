import type { Step } from './steps.ts';

/** `blocked`: not run, because a step that it needs did not pass or the run was interrupted. */
export type Status = 'passed' | 'failed' | 'blocked';

export interface Machine {
  processors: number;
  /** Runs a step to its end. A step that `yields` must leave the processors to the waiting lane. */
  run: (step: Step, yields: boolean) => Promise<'passed' | 'failed'>;
  /** Once it is aborted, no further step starts. */
  signal: AbortSignal;
}

/**
 * Runs steps in two lanes. A waiting step starts as soon as it is ready; a computing step also needs an idle processor. A failure
 * stops only the steps that need the failed one.
 */
export async function schedule(
  steps: readonly Step[],
  { processors, run, signal }: Machine,
): Promise<Map<string, Status>> {
  const ended = new Map<string, Status>();
  const running = new Map<Step, Promise<void>>();
  const demand = { none: 0, one: 1, all: processors };
  const isOpen = (name: string) => !ended.has(name) && steps.some((step) => step.name === name);
  const hasRoom = () => [...running.keys()].reduce((sum, step) => sum + demand[step.processors], 0) < processors;

  function isReady(step: Step): boolean {
    const { name, needs = [], after = [] } = step;
    if (ended.has(name) || running.has(step) || after.some(isOpen)) return false;
    return needs.every((needed) => ended.get(needed) === 'passed') && (step.processors === 'none' || hasRoom());
  }

  async function start(step: Step): Promise<void> {
    const yields =
      step.processors !== 'none' && steps.some((other) => other.processors === 'none' && isOpen(other.name));
    ended.set(step.name, await run(step, yields));
    running.delete(step);
  }

  function block(): void {
    const isLost = (name: string) => ended.has(name) && ended.get(name) !== 'passed';
    const step = steps.find(({ name, needs = [] }) => isOpen(name) && needs.some(isLost));
    if (!step) return;
    ended.set(step.name, 'blocked');
    block();
  }

  for (;;) {
    block();
    for (const step of steps) if (!signal.aborted && isReady(step)) running.set(step, start(step));
    if (running.size === 0) return new Map(steps.map(({ name }) => [name, ended.get(name) ?? 'blocked']));
    await Promise.race(running.values());
  }
}
