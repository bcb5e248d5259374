import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { findOrInstall } from '../servers/apt.ts';
import type { Finding } from '../servers/finding.ts';

const packages = ['junit4', 'libcurator-recipes-java', 'libslf4j-java', 'default-jdk-headless'];
/** Their manifests name the jars that they need. */
const jars = ['junit4.jar', 'curator-recipes.jar', 'slf4j-nop.jar'].map((jar) => join('/usr/share/java', jar));

/** Looks for JUnit, Curator and a Java compiler, and installs them with apt-get where that is ours to do. @returns the class path. */
export function findJUnit(): Finding<string> {
  return findOrInstall(look, packages);
}

function look(): Finding<string> {
  const absent = jars.find((jar) => !existsSync(jar));
  if (absent !== undefined) return { missing: `there is no ${absent}` };
  if (spawnSync('javac', ['-version'], { stdio: 'ignore' }).status !== 0) return { missing: 'there is no javac' };
  return { found: jars.join(':') };
}
