/**
 * Loads the built `zootrope/testing` as Jest does: in a context of its own, with a copy of `process`. Prints the verdicts of code
 * whose errors nobody catches. Needs `--experimental-vm-modules`.
 */
import { readFileSync } from 'node:fs';
import vm from 'node:vm';

const context = vm.createContext({ process: Object.create(process) });
const builtIn = vm.runInContext('Object.getOwnPropertyNames(globalThis)', context);
for (const name of Object.getOwnPropertyNames(globalThis))
  if (!builtIn.includes(name)) context[name] = globalThis[name];

const modules = new Map();

function ownModule(url) {
  return new vm.SourceTextModule(readFileSync(new URL(url), 'utf8'), {
    context,
    identifier: url,
    initializeImportMeta: (meta) => Object.assign(meta, { url }),
    importModuleDynamically: load,
  });
}

async function otherModule(name) {
  const exports = await import(name);
  function fill() {
    for (const [key, value] of Object.entries(exports)) this.setExport(key, value);
  }
  return new vm.SyntheticModule(Object.keys(exports), fill, { context });
}

function find(name, { identifier }) {
  const isOwn = name.startsWith('.');
  const key = isOwn ? new URL(name, identifier).href : name;
  if (!modules.has(key)) modules.set(key, isOwn ? ownModule(key) : otherModule(key));
  return modules.get(key);
}

async function load(name, parent) {
  const module = await find(name, parent);
  if (module.status === 'unlinked') await module.link(find);
  await module.evaluate();
  return module;
}

const { tryCalls } = (await load('../../dist/core/node/testing.js', { identifier: import.meta.url })).namespace;
for (const mistake of ['Promise.reject(new Error("a"))', 'setImmediate(() => { throw new Error("b"); })']) {
  const setUp = vm.runInContext(`({ url }) => () => { ${mistake}; return fetch(url); }`, context);
  process.stdout.write(`${(await tryCalls('web calls api', setUp)).why}\n`);
}
