// node design-pairs.js CHECKOUT < SOURCES: searches each design of a JSON list in a built checkout, and prints what that cost.
import { readFileSync } from 'node:fs';
import { cpuMsSince, loadDesign, openDesignSandbox, searchDesign } from './design-build.js';

const results = [];
for (const source of JSON.parse(readFileSync(0, 'utf8'))) {
  const before = process.cpuUsage();
  const steps = searchDesign(loadDesign(await openDesignSandbox(), source));
  let step = steps.next();
  while (!step.done) step = steps.next();
  results.push({ cpuMs: cpuMsSince(before), isBroken: step.value.counterexample !== undefined });
}
console.log(JSON.stringify(results));
