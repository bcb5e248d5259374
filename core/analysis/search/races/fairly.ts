/** Yields the cost of each run that it makes. */
export type CostedSteps = Generator<number, void, void>;

/** Always continues the task that has spent least, so that a search that is cut short has given each an equal share. */
export function* fairly(tasks: readonly CostedSteps[]): CostedSteps {
  const queue = tasks.map((steps) => ({ steps, spent: 0 }));
  for (let task = queue.shift(); task; task = queue.shift()) {
    const step = task.steps.next();
    if (step.done) continue;
    const spent = (task.spent += step.value);
    queue.splice(queue.findLastIndex((other) => other.spent <= spent) + 1, 0, task);
    yield step.value;
  }
}
