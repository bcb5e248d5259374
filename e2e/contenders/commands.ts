/** How to run a script that uses another ZooKeeper library. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import type { Finding } from '../servers/finding.ts';
import { briefJvm } from '../servers/java.ts';
import { findKazooPython } from './find-contender.ts';

export interface Command {
  command: string;
  args: readonly string[];
}

export function kazooCommand(script: string): Finding<Command> {
  const { found, missing } = findKazooPython();
  if (missing !== undefined) return { missing: `no kazoo: ${missing}` };
  return { found: { command: found.python, args: ['-W', 'ignore', script] } };
}

const jars = ['curator-recipes', 'curator-framework', 'curator-client', 'zookeeper', 'guava', 'slf4j-simple'].map(
  (name) => `/usr/share/java/${name}.jar`,
);

export function curatorCommand(source: string): Finding<Command> {
  const absent = jars.find((jar) => !existsSync(jar));
  if (absent !== undefined) return { missing: `no Curator: there is no ${absent}` };
  if (spawnSync('javac', ['-version']).status !== 0) return { missing: 'no Curator: there is no javac' };
  const args = [...briefJvm, '-Dorg.slf4j.simpleLogger.defaultLogLevel=off', '-cp', jars.join(':'), source];
  return { found: { command: 'java', args } };
}
