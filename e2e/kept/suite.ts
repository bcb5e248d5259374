/** Makes a test of each entry of a `seen.json`. See e2e/COMPATIBILITY.md. */
import { resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { breaksIn } from './compare.ts';
import type { Entry, PartName } from './entries.ts';
import { parts } from './parts.ts';
import type { Observe, Part } from './probe.ts';
import { createProject, type Project } from './project.ts';
import { changesOf, left, releases, type Release } from './release.ts';
import { tierIn } from './tier-in.ts';

const product = resolve(import.meta.dirname, '../..');
/** Generous, because these tests may run at low priority. */
const timeoutMs = 600_000;

interface Opening {
  /** By default, the probes that recorded the entries: a real command, or a real browser. */
  probesFor?: (part: PartName) => Part;
  /** The others are opened at night. By default, CI opens all. */
  inCi?: readonly Entry[];
}

export function describeKept(entries: readonly Entry[], opening: Opening = {}): void {
  const { probesFor = (part: PartName): Part => parts[part], inCi = entries } = opening;
  for (const release of releases)
    for (const part of new Set(entries.map((entry) => entry.part))) {
      const own = entries.filter((entry) => entry.release === release && entry.part === part);
      if (own.length > 0) describe(`${release.name} ${part}`, () => testEntries(release, own, probesFor(part), inCi));
    }
}

function testEntries(release: Release, entries: readonly Entry[], probesOf: Part, inCi: readonly Entry[]): void {
  let project: Project | undefined;
  let probes: Map<string, Observe>;
  beforeAll(async () => {
    project = createProject(release, product);
    probes = new Map(await probesOf(release, project));
  }, timeoutMs);
  afterAll(() => project?.close());

  for (const entry of entries)
    test(entry.name, { timeout: timeoutMs, ...tierIn(inCi, entry) }, async () => {
      const { name, seen } = entry;
      const key = `${release.name} ${name}`;
      const isLeft = key in left;
      const changes = changesOf(key);
      const now = await probes.get(name)?.(isLeft || changes.length > 0 ? undefined : seen);
      const breaks = breaksIn(seen, now);
      if (isLeft) return expect(breaks, 'this holds again: remove it from left.json').not.toEqual([]);
      const said = typeof now?.['said'] === 'string' ? `${now['said']}\n` : '';
      const advice = `${said}if this is intended, changed.json needs ${JSON.stringify(key)}: ${JSON.stringify(breaks)}\n`;
      expect(breaks.toSorted(), advice).toEqual(changes.toSorted());
    });
}
