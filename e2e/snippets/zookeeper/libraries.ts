import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import manifest from '../../../package.json' with { type: 'json' };
import { findKazooPython } from '../../contenders/find-contender.ts';
import { findOrInstall } from '../../servers/apt.ts';
import type { Finding } from '../../servers/finding.ts';
import { briefJvm, compileJava } from '../../servers/java.ts';
import { compileTypeScript } from '../compile.ts';

/** An installed ZooKeeper client. `folder` is for what the compiler writes. */
export interface Library {
  version: string;
  compile?: (files: readonly string[], folder: string) => Promise<void>;
  command: (file: string, folder: string) => string[];
}

/** Looks for them, and installs them with apt-get where that is ours to do. In the order of snippets.md. */
export function findLibraries(): Record<string, Finding<Library>> {
  return {
    kazoo: kazoo(),
    Curator: findOrInstall(curator, ['libcurator-recipes-java', 'libslf4j-java', 'default-jdk-headless']),
    'zootrope/client': { found: ours },
  };
}

function kazoo(): Finding<Library> {
  const { found, missing } = findKazooPython();
  if (missing !== undefined) return { missing };
  const python = ['env', `PYTHONPATH=${import.meta.dirname}`, found.python, '-B', '-W', 'ignore'];
  return { found: { version: found.version, command: (file) => [...python, file] } };
}

function curator(): Finding<Library> {
  // Their manifests name the jars that they need.
  const jars = ['curator-recipes.jar', 'slf4j-nop.jar'].map((jar) => join('/usr/share/java', jar));
  const pom = '/usr/share/maven-repo/org/apache/curator/curator-recipes/debian/curator-recipes-debian.pom';
  const absent = [...jars, pom].find((file) => !existsSync(file));
  if (absent !== undefined) return { missing: `there is no ${absent}` };
  if (spawnSync('javac', ['-version'], { stdio: 'ignore' }).status !== 0) return { missing: 'there is no javac' };
  const classPath = jars.join(':');
  return {
    found: {
      version: /originalVersion>([^<]+)/.exec(readFileSync(pom, 'utf8'))?.[1] ?? '',
      compile: (files, folder) => compileJava([join(import.meta.dirname, 'App.java'), ...files], classPath, folder),
      command: (file, folder) => ['java', ...briefJvm, '-cp', `${folder}:${classPath}`, basename(file, '.java')],
    },
  };
}

const ours: Library = {
  version: manifest.version,
  compile: compileTypeScript,
  command: (file, folder) => [process.execPath, join(folder, `${basename(file, '.ts')}.mjs`)],
};
