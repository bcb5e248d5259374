/** `zootrope watch` as it is installed, on Apache ZooKeeper, around two programs that share nothing but a lock. */
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import { recordingOf } from '../../core/analysis/facts/recording.ts';
import { zootrope } from '../../core/node/fixtures/zootrope.ts';
import { readTrace } from '../../core/trace/ndjson.ts';
import { editingRelay } from '../servers/editing-relay.ts';
import { findPosix } from '../servers/find-system-feature.ts';
import { anyZooKeeper, zookeeper } from '../servers/own-zookeeper.ts';
import { needs } from '../suite/needs.ts';

afterEach(() => void vi.unstubAllEnvs());

/** Fails each program's first call. It freezes the first program during its second call, until the other one has done its work. */
async function startService(frozen: string): Promise<string> {
  const seen = new Set<string>();
  let onFrozen = () => {};
  const isFrozen = new Promise<void>((resolve) => (onFrozen = resolve));
  let thaw = () => {};
  const server = createServer(({ headers }, response) => {
    const [name = '', pid] = headers.from!.split(' ');
    const answer = (status: number) => void response.writeHead(status).end('PLANTED-answer');
    if (name === 'launcher') void isFrozen.then(() => answer(200));
    else if (!seen.has(name)) answer(503);
    else if (name === frozen) {
      process.kill(Number(pid), 'SIGSTOP');
      thaw = () => {
        thaw = () => {};
        process.kill(Number(pid), 'SIGCONT');
        answer(200);
      };
      onFrozen();
    } else
      // Work that takes a second makes the overlap long enough to be drawn.
      void sleep(1000).then(() => [thaw(), answer(200)]);
    seen.add(name);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    thaw();
    server.close().closeAllConnections();
  });
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** The server's answer to a greeting begins with 0, and has the session's password. */
async function startRelay(passwords: Buffer[]): Promise<string> {
  function keepPassword(answer: Buffer): void {
    const password = answer.subarray(20, 36);
    if (answer.readInt32BE(0) === 0 && password.some((byte) => byte !== 0)) passwords.push(password);
  }
  const relay = await editingRelay(zookeeper!, (pass) => ({ pass }), keepPassword);
  onTestFinished(relay.close);
  return relay.hostPort;
}

function spellingsOf(bytes: Buffer): string[] {
  return [bytes.toString('base64').replace(/=+$/, ''), bytes.toString('hex'), [...bytes].join(',')];
}

test.for([
  ['billing', 'reports'],
  ['reports', 'billing'],
] as const)(
  'when %s is frozen and %s takes over, the picture says so, and the file holds no secret',
  needs(anyZooKeeper, findPosix()),
  async ([frozen, other]) => {
    const folder = mkdtempSync(join(tmpdir(), 'zootrope-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const [out, svg, lock] = [
      join(folder, 'night.ndjson'),
      join(folder, 'night.svg'),
      `/watched-${process.pid}-${frozen}`,
    ];
    const passwords: Buffer[] = [];
    const service = await startService(frozen);
    vi.stubEnv('SERVICE', service);
    vi.stubEnv('ZOOKEEPER', await startRelay(passwords));
    vi.stubEnv('LOCK', lock);

    const command = [process.execPath, 'e2e/watch/programs/both.js', frozen, other, 'PLANTED-command-line'];
    const watched = await zootrope('watch', '--on', zookeeper!, '--port', '0', '--out', out, '--', ...command);
    expect(watched.exit, watched.stderr).toBe(0);

    const saved = readFileSync(out, 'utf8');
    const { holdings, expiries, account, processes } = recordingOf(readTrace(saved));
    expect(holdings.map(({ who }) => who)).toEqual([frozen, other]);
    expect(expiries.map(({ who }) => who)).toEqual([frozen]);
    expect(account.falseBeliefs).toMatchObject([{ who: frozen, meanwhile: [other], isOverLimit: true }]);
    const { freezes } = processes.find(({ name }) => name === frozen)!;
    expect(freezes.filter(({ fromMs, toMs }) => fromMs < expiries[0]!.atMs && expiries[0]!.atMs < toMs)).toHaveLength(
      1,
    );

    expect(await zootrope('figure', out, '--view', 'timeline', '--out', svg)).toMatchObject({ exit: 0 });
    const words = [...readFileSync(svg, 'utf8').matchAll(/<text[^>]*>(.*?)<\/text>/gs)]
      .map(([, text]) => text)
      .join('\n');
    for (const shown of [frozen, other, lock, /frozen/, /expire/]) expect(words).toMatch(shown);

    expect(passwords.length).toBeGreaterThanOrEqual(2);
    const planted = ['data', 'new-data', 'user:PLANTED-password'].map((secret) => Buffer.from(`PLANTED-${secret}`));
    const secrets = ['PLANTED', service, ...[...passwords, ...planted].flatMap(spellingsOf)];
    expect(secrets.filter((secret) => saved.includes(secret))).toEqual([]);
  },
);
