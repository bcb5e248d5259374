import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { findKazooPython } from '../contenders/find-contender.ts';
import type { Finding } from '../servers/finding.ts';
import { briefJvm } from '../servers/java.ts';

/** How to run a client: the connect string and its name follow. */
export interface Program {
  who: string;
  command: string;
  args: readonly string[];
  /** Arguments that come last. */
  more?: readonly string[];
}

const script = (name: string) => join(import.meta.dirname, name);

/** Ours, each behaving like another library; see `clientPresets`. */
export const ours: readonly Program[] = [
  ['ana', 'zooKeeper38'],
  ['bo', 'curator5'],
  ['cy', 'kazoo28'],
  ['dan', 'zooKeeper393'],
].map(([who = '', preset = '']) => {
  return { who, command: process.execPath, args: [script('contender.js')], more: [preset] };
});

function kazoo(): Finding<Program[]> {
  const { found, missing } = findKazooPython();
  if (missing !== undefined) return { missing: `no kazoo: ${missing}` };
  const args = ['-W', 'ignore', script('contender.py')];
  return { found: ['kazoo-1', 'kazoo-2'].map((who) => ({ who, command: found.python, args })) };
}

const jars = ['curator-recipes', 'curator-framework', 'curator-client', 'zookeeper', 'guava', 'slf4j-simple'].map(
  (name) => `/usr/share/java/${name}.jar`,
);

function curator(): Finding<Program[]> {
  const absent = jars.find((jar) => !existsSync(jar));
  if (absent !== undefined) return { missing: `no Curator: there is no ${absent}` };
  if (spawnSync('javac', ['-version']).status !== 0) return { missing: 'no Curator: there is no javac' };
  const args = [
    ...briefJvm,
    '-Dorg.slf4j.simpleLogger.defaultLogLevel=off',
    '-cp',
    jars.join(':'),
    script('Contender.java'),
  ];
  return { found: [{ who: 'curator', command: 'java', args }] };
}

/** @returns all that can run here, and why others cannot. */
export function allPrograms(): { programs: Program[]; missing: string[] } {
  const others = [kazoo(), curator()];
  return {
    programs: [...ours, ...others.flatMap(({ found = [] }) => found)],
    missing: others.flatMap(({ missing = [] }) => missing),
  };
}
