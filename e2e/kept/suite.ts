/** Makes a test of every entry in every `seen.json`. See e2e/README.md. */
import { resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { breaksIn } from './compare.ts';
import { parts } from './parts.ts';
import type { Observe } from './probe.ts';
import { createProject, type Project } from './project.ts';
import { changesOf, left, releases, seenBy, type Release } from './release.ts';

type PartName = keyof typeof parts;

const product = resolve(import.meta.dirname, '../..');
/** Generous, because these tests may run at low priority. */
const timeoutMs = 600_000;

export function describeKept(...names: PartName[]): void {
  for (const release of releases) for (const name of names) describePart(release, name);
}

function describePart(release: Release, part: PartName): void {
  const entries = Object.entries(seenBy(release)).filter(([, entry]) => entry.part === part);
  if (entries.length === 0) return;
  describe(`${release.name} ${part}`, () => {
    let project: Project | undefined;
    let probes: Map<string, Observe>;
    beforeAll(async () => {
      project = createProject(release, product);
      probes = new Map(await parts[part](release, project));
    }, timeoutMs);
    afterAll(() => project?.close());

    for (const [name, { part: _part, ...then }] of entries)
      test(name, { timeout: timeoutMs }, async () => {
        const key = `${release.name} ${name}`;
        const isLeft = key in left;
        const changes = changesOf(key);
        const now = await probes.get(name)?.(isLeft || changes.length > 0 ? undefined : then);
        const breaks = breaksIn(then, now);
        if (isLeft) return expect(breaks, 'this holds again: remove it from left.json').not.toEqual([]);
        const said = typeof now?.['said'] === 'string' ? `${now['said']}\n` : '';
        const advice = `${said}if this is intended, changed.json needs ${JSON.stringify(key)}: ${JSON.stringify(breaks)}\n`;
        expect(breaks.toSorted(), advice).toEqual(changes.toSorted());
      });
  });
}
