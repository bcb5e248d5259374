import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { findPythonWith } from '../servers/find-program.ts';
import type { Finding } from '../servers/finding.ts';
import { findEtcd } from '../servers/start-etcd.ts';
import { findPostgres } from '../servers/start-postgres.ts';
import { findRedis } from '../servers/start-redis.ts';
import { findCompiler } from './movable-clock.ts';

export interface Tools {
  redisPython: string;
  psycopg2Python: string;
  versions: Record<string, string>;
}

/** Looks for the servers, their clients and a C compiler, and installs them with apt-get where that is ours to do. */
export function findTools(): Finding<Tools> {
  const [redis, etcd, postgres] = [findRedis(), findEtcd(), findPostgres()];
  const redisPy = findPythonWith('redis', 'python3-redis');
  const psycopg2 = findPythonWith('psycopg2', 'python3-psycopg2');
  const compiler = findCompiler();
  if (!redis.found || !etcd.found || !postgres.found || !redisPy.found || !psycopg2.found || !compiler.found) {
    const reasons = [redis, etcd, postgres, redisPy, psycopg2, compiler].flatMap(({ missing }) => missing ?? []);
    return { missing: reasons.join('\n') };
  }
  const versions = {
    Redis: redis.found,
    'redis-py': redisPy.found.version,
    redlock: installed('redlock'),
    'redlock-using': installed('redlock-beta'),
    ioredis: installed('ioredis'),
    etcd: etcd.found,
    PostgreSQL: postgres.found,
    psycopg2: psycopg2.found.version,
  };
  return { found: { redisPython: redisPy.found.python, psycopg2Python: psycopg2.found.python, versions } };
}

function installed(name: string): string {
  const manifest = readFileSync(join(import.meta.dirname, '../node_modules', name, 'package.json'), 'utf8');
  return (JSON.parse(manifest) as { version: string }).version.replace(/^v/, '');
}
