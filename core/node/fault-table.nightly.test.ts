/** Tries every cell of the table in docs/faults.md. */
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { actionForms } from '../authoring/language/parse/actions.ts';
import { parseFaultSentence } from '../authoring/language/parse/faults.ts';
import { matchAny, withoutArticles } from '../authoring/language/parse/form.ts';
import { tokenize } from '../authoring/language/parse/tokens.ts';
import { parseDecision } from '../simulator/scenario/decision.ts';
import {
  allFaultKinds,
  classifyTarget,
  faultKinds,
  isServer,
  messageFaultKinds,
  partiesOf,
} from '../simulator/scenario/faults.ts';
import { serviceFaults } from '../authoring/language/parse/script.ts';
import {
  inDesign,
  inEnsemble,
  inLesson,
  inRealTexts,
  inService,
  inText,
  inTryCalls,
  ownServer,
  type Outcome,
} from './fixtures/fault-places.ts';
import { probes, type Probe } from './fixtures/fault-probes.ts';

const page = readFileSync('docs/faults.md', 'utf8');

const [[, ...columns] = [], , ...rows] = /^\| fault .*\n(?:\|.*\n)+/m
  .exec(page)![0]
  .trim()
  .split('\n')
  .map((line) => Array.from(line.matchAll(/\| ([^|]*)/g), ([, cell]) => cell!.replace(/\]\(.*?\)|[[`]/g, '').trim()));

/** The rows that only group others have no cells. */
const table = rows.filter(([, first]) => first !== '').map(([label, ...cells]) => ({ label: label!, cells }));

const all = Object.values(probes);

async function oneByOne(cellOf: (probe: Probe) => Promise<string>): Promise<string[]> {
  const cells: string[] = [];
  for (const probe of all) cells.push(await cellOf(probe));
  return cells;
}

/** @returns the cell that these outcomes call for, or the outcomes if none fits. */
function cellFor(...outcomes: Outcome[]): string {
  if (outcomes.every((outcome) => outcome === 'happens')) return 'yes';
  return outcomes.every((outcome) => outcome === 'refused') ? '–' : outcomes.join();
}

async function lessonCell(probe: Probe): Promise<string> {
  const sentence = await inLesson(`500 ms: ${probe.sentence}`, probe);
  const link = probe.link === undefined ? sentence : await inLesson(probe.link, probe);
  return link === 'happens' && sentence !== 'happens' ? 'short' : cellFor(sentence, link);
}

/** Each finds the cells of its column. */
const places: Record<string, () => Promise<string[]>> = {
  scenario: () => Promise.resolve(all.map((probe) => cellFor(inText(probe)))),
  'scenario --on': async () => (await inRealTexts(all)).map((outcome) => cellFor(outcome)),
  design: () => oneByOne(({ call }) => inDesign(call).then(cellFor)),
  async 'design --on'() {
    const on = await ownServer();
    return oneByOne(({ call }) => inDesign(call, on).then(cellFor));
  },
  lesson: () => oneByOne(lessonCell),
  zoo: () => oneByOne((probe) => inEnsemble(probe).then(cellFor)),
  HTTP: () => oneByOne(async ({ sentence }) => cellFor(await inService(sentence), await inTryCalls(sentence))),
};

test('the table has a column for each place, and a row for each probe', () => {
  expect(columns).toEqual(Object.keys(places));
  expect(table.map(({ label }) => label)).toEqual(Object.keys(probes));
});

test.each(columns.map((column, at) => [column, at] as const))('the column “%s” is true', async (column, at) => {
  // Each real run listens for Ctrl-C, and for errors of the output.
  for (const emitter of [process, process.stdout, process.stderr]) {
    const most = emitter.getMaxListeners();
    emitter.setMaxListeners(0);
    onTestFinished(() => void emitter.setMaxListeners(most));
  }
  const found = await places[column]!();
  const stated = table.map(({ label, cells }) => `${label}: ${cells[at]!.replace('\\*', '')}`);
  expect(table.map(({ label }, row) => `${label}: ${found[row]}`)).toEqual(stated);
});

test('without a fault, nothing looks like one', async () => {
  for (const needs of new Set(all.map((probe) => probe.needs))) {
    const alike = all.filter((probe) => probe.needs === needs);
    const none = { ...alike[0]!, sentence: '', step: new RegExp(alike.map(({ step }) => step.source).join('|'), 'i') };
    expect([inText(none), await inLesson('end@60000', none)], needs).toEqual(['no effect', 'no effect']);
  }
  expect([await inDesign('null'), await inTryCalls('')]).toEqual(['no effect', 'no effect']);
});

/** @returns what a probe's sentence and link form are in the catalogue, such as `pause client`. */
function kindsOf({ sentence, link }: Probe): string[] {
  const fault = parseFaultSentence(tokenize(sentence));
  const decision = link === undefined ? undefined : parseDecision(link);
  const kinds = fault ? [`${fault.type} ${classifyTarget(fault.type, fault.targets[0]!)}`] : [];
  if (decision?.type !== 'fault') return decision ? [...kinds, `${decision.type} message`] : kinds;
  return [...kinds, `${decision.fault.type} ${isServer(partiesOf(decision.fault)[0]) ? 'server' : 'client'}`];
}

test('the table has every fault of the catalogue, for each of its targets', () => {
  const catalogue = [
    ...allFaultKinds.flatMap((kind) =>
      Object.values(faultKinds[kind].drivers).flatMap((targets) => targets.map((target) => `${kind} ${target}`)),
    ),
    ...Object.keys(messageFaultKinds).map((kind) => `${kind} message`),
  ];
  const listed = all.flatMap(kindsOf);
  expect(catalogue.filter((kind) => !listed.includes(kind))).toEqual([]);
});

test('the table has every fault of a design', () => {
  const types = readFileSync('core/authoring/design/types/zootrope-design.d.ts', 'utf8');
  // `startAt` and `seed` return nothing: they vary a run, but break nothing.
  const names = /interface Faults \{[^]+?^ {2}\}/m.exec(types)![0].match(/\w+(?=\(.*\): Promise)/g)!;
  const calls = all.map(({ call }) => call.split('(')[0]);
  expect(names.filter((name) => !calls.includes(`fault.${name}`))).toEqual([]);
});

test('the table has every way in which a running service can be changed', () => {
  const actions = all.flatMap(
    ({ sentence }) => matchAny(actionForms, withoutArticles(tokenize(sentence)).slice(1)) ?? [],
  );
  expect(actions.map(({ does }) => does)).toEqual(serviceFaults);
});
