import { spawnSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { basename, join } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { findOrInstall } from '../../servers/apt.ts';
import { outputOf } from '../../servers/find-program.ts';
import type { Finding } from '../../servers/finding.ts';
import { briefJvm, compileJava } from '../../servers/java.ts';
import { compileTypeScript } from '../compile.ts';

/** An installed language with its libraries. `folder` is for what the compiler writes. */
export interface Language {
  /** As snippets.md names them, such as `requests 2.28.1`. */
  versions: string[];
  /** The file that uses the libraries as they come. */
  defaults: string;
  compile?: (files: readonly string[], folder: string) => Promise<void>;
  command: (file: string, folder: string) => string[];
}

const here = (file: string) => join(import.meta.dirname, file);

/** Looks for them, and installs them with apt-get where that is ours to do. In the order of snippets.md. */
export function findLanguages() {
  return {
    Python: withPackages(python, {
      Python: 'python3',
      psycopg2: 'python3-psycopg2',
      'redis-py': 'python3-redis',
      requests: 'python3-requests',
      httpx: 'python3-httpx',
      cachetools: 'python3-cachetools',
      circuitbreaker: 'python3-circuitbreaker',
    }),
    Java: withPackages(java, {
      Java: 'default-jdk-headless',
      'Apache HttpClient': 'libhttpclient5-java',
      Guava: 'libguava-java',
      'Spring JDBC': 'libspring-jdbc-java',
      pgJDBC: 'libpostgresql-jdbc-java',
      Netty: 'libnetty-java',
      SLF4J: 'libslf4j-java',
    }),
    TypeScript: withPackages(typeScript, {}),
  };
}

const python: Language = {
  versions: [],
  defaults: here('defaults.py'),
  // Debian's own: another Python on the path knows nothing of its packages.
  command: (file) => ['/usr/bin/python3', '-B', here('driver.py'), file],
};

const jars = [
  ...['httpclient5', 'httpcore5', 'httpcore5-h2', 'slf4j-api', 'slf4j-nop', 'guava', 'postgresql'],
  ...['common', 'buffer', 'resolver', 'transport', 'codec', 'codec-redis'].map((part) => `netty-${part}`),
  ...['spring3-jdbc', 'spring3-transaction', 'spring3-beans', 'spring3-core', 'commons-logging'],
];
const classPath = jars.map((jar) => `/usr/share/java/${jar}.jar`).join(':');

const java: Language = {
  versions: [],
  defaults: here('Defaults.java'),
  compile: (files, folder) => compileJava([here('Driver.java'), ...files], classPath, folder),
  command: (file, folder) => ['java', ...briefJvm, '-cp', `${folder}:${classPath}`, 'Driver', basename(file, '.java')],
};

const compiled = (file: string, folder: string) => join(folder, `${basename(file, '.ts')}.mjs`);

const typeScript: Language = {
  versions: Object.entries({ Node: parseInt(process.versions.node), ...manifest.dependencies }).map((entry) =>
    entry.join(' '),
  ),
  defaults: here('defaults.ts'),
  compile(files, folder) {
    // pg requires optional modules that aren't installed, so it can't be bundled.
    symlinkSync(here('../../node_modules'), join(folder, 'node_modules'));
    return compileTypeScript([here('driver.ts'), ...files], folder, ['pg']);
  },
  command: (file, folder) => [process.execPath, compiled('driver.ts', folder), compiled(file, folder)],
};

/** @param packages Debian's, under the names that snippets.md has for them. Every language needs the servers and a slow clock, too. */
function withPackages(language: Language, packages: Record<string, string>): Finding<Language> {
  const all = { ...packages, PostgreSQL: 'postgresql', Redis: 'redis-server', libfaketime: 'libfaketime' };
  return findOrInstall((): Finding<Language> => {
    const versions = [...language.versions];
    for (const [title, name] of Object.entries(all)) {
      const version = installedVersion(name);
      if (version === undefined) return { missing: `Debian's ${name} is not installed` };
      versions.push(`${title} ${version}`);
    }
    const missing = language === java ? outputOf('javac', '-version').missing : undefined;
    return missing === undefined ? { found: { ...language, versions } } : { missing };
  }, Object.values(all));
}

/** @returns the upstream version of a Debian package. Of a language, only the release counts: Python 3.11, Java 17. */
function installedVersion(name: string): string | undefined {
  const format = '${db:Status-Status} ${Version}';
  const { stdout, error } = spawnSync('dpkg-query', ['-W', '-f', format, name], { encoding: 'utf8' });
  const numbers = error ? undefined : /^installed (?:\d+:)?([\d.]+)/.exec(stdout)?.[1]?.split('.');
  if (name === 'default-jdk-headless') return numbers?.[1];
  return numbers?.slice(0, name === 'python3' ? 2 : 3).join('.');
}
