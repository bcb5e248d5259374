// node --expose-gc design-costs.js CHECKOUT: prints what designs cost in a built checkout, as JSON.
import { readFileSync } from 'node:fs';
import { built, cpuMsSince, loadDesign, openDesignSandbox, searchDesign } from './design-build.js';

const { designSequence } = await built('authoring/design/diagram/design-sequence');
const { drawSequence } = await built('pictures/sequence/draw-sequence');

function cpuMsOf(work) {
  const before = process.cpuUsage();
  work();
  return cpuMsSince(before);
}

async function fixedDesign(name) {
  const source = readFileSync(
    new URL(`../../../core/authoring/design/fixtures/search/${name}.js`, import.meta.url),
    'utf8',
  );
  return loadDesign(await openDesignSandbox(), source.replace('isFixed = false', 'isFixed = true'));
}

async function searchSpeed() {
  const names = ['sms-key-kept', 'last-place-atomic', 'unlock-own-only'];
  let runs = 0;
  let cpuMs = 0;
  for (const name of names) {
    const design = await fixedDesign(name);
    cpuMs += cpuMsOf(() => (runs += Number([...searchDesign(design)].at(-1).runs)));
  }
  return { 'runs a second of CPU': (1000 * runs) / cpuMs, 'a quiet search, s of CPU': cpuMs / 1000 / names.length };
}

/** Includes the sandbox's memory. */
async function searchMemory() {
  const percents = [10, 50, 95];
  const found = {};
  for (const { part } of searchDesign(await fixedDesign('renew-loop'))) {
    if (percents.length === 0) break;
    if (100 * part < percents[0]) continue;
    globalThis.gc();
    const { heapUsed, external } = process.memoryUsage();
    found[`MB at ${percents.shift()}% of a long search`] = (heapUsed + external) / 1e6;
  }
  return found;
}

/** The calls differ, so no loop folds them. @returns the least of three tries. */
async function runAndDrawMs(messages) {
  const source = `
    const client = participant('Client');
    const redis = store('Redis');
    at(0, client, async () => { for (let n = 0; n < ${messages / 2}; n++) await redis.incr('key ' + n); });
    claim.always('The first key is counted once.', () => redis.get('key 0') <= 1);`;
  const times = [];
  while (times.length < 3) {
    const sandbox = await openDesignSandbox();
    times.push(cpuMsOf(() => drawSequence(designSequence([loadDesign(sandbox, source).cases[0].asWritten]), 600)));
  }
  return Math.min(...times);
}

const memory = await searchMemory();
const speed = await searchSpeed();
const manyMs = await runAndDrawMs(2000);
const fewMs = await runAndDrawMs(200);
const scaling = {
  'run and draw 200 messages, ms of CPU': fewMs,
  'run and draw 2,000 messages, ms of CPU': manyMs,
  '2,000 / 200 messages': manyMs / fewMs,
};
console.log(JSON.stringify({ ...speed, ...memory, ...scaling }));
