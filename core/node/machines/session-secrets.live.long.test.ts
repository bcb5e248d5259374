import { createHash, randomUUID } from 'node:crypto';
import { expect, onTestFinished, test } from 'vitest';
import { createActor, createMachine, toPromise, waitFor, type InspectionEvent } from 'xstate';
import { anyZooKeeper, zookeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { relay } from '../../../e2e/servers/relay.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import type { Replied } from '../../machines/session/events.ts';
import { noPassword, type Request } from '../../zk/messages.ts';
import { sessionOn, withLock, type SessionActor } from './zookeeper.ts';

const base64 = (text: string) => Buffer.from(text).toString('base64');

function ask(session: SessionActor, request: Request): Promise<Replied> {
  const id = randomUUID();
  return new Promise((resolve) => {
    session.on('replied', (reply) => reply.id === id && resolve(reply));
    session.send({ type: 'submit', id, request });
  });
}

test('a session logs in and resumes, but no snapshot or event has a secret', needs(anyZooKeeper), async () => {
  const between = await relay(zookeeper!.split(',')[0]!);
  onTestFinished(between.close);
  const seen: string[] = [];
  const record = (event: InspectionEvent) => seen.push(JSON.stringify(event));
  const src = sessionOn(between.hostPort, { auth: [{ scheme: 'digest', auth: 'ana:first-secret' }] });
  const app = createActor(createMachine({ invoke: { src, systemId: 'zk' } }), { inspect: record }).start();
  onTestFinished(() => void app.stop());
  const session = app.system.get('zk') as SessionActor;
  session.on('*', (event) => seen.push(JSON.stringify(event)));
  const { sessionId } = (await waitFor(session, (snapshot) => snapshot.matches('connected'))).context;

  // The inspector sees the program's own event, but nothing of it afterwards.
  const before = seen.length;
  await ask(session, { op: 'auth', scheme: 'digest', auth: base64('bo:second-secret') });
  seen.length = before;
  between.cut();
  await waitFor(session, (snapshot) => snapshot.matches('suspended'));
  const resumed = await waitFor(session, (snapshot) => snapshot.matches('connected'));
  expect(resumed.context.sessionId).toBe(sessionId);
  const acl = [{ perms: 31, scheme: 'auth', id: '' }];
  const path = `/${randomUUID()}`;
  await ask(session, { op: 'create', path, data: '', mode: 'ephemeral', acl });
  expect(JSON.stringify(await ask(session, { op: 'getACL', path }))).toMatch(/(?=.*"ana:)(?=.*"bo:)/);

  const hash = createHash('sha1').update('ana:first-secret').digest('base64');
  const listQueue = async () => (await ask(session, { op: 'getChildren', path: `${path}-lock`, watch: false })).error;
  const locked = withLock(session, `${path}-lock`, listQueue, {
    acl: [{ perms: 31, scheme: 'digest', id: `ana:${hash}` }],
  });
  const beforeLock = seen.length;
  expect(await toPromise(createActor(locked).start())).toBeNull();
  expect(seen.slice(beforeLock).join().includes(hash)).toBe(false);

  const text = [...seen, JSON.stringify(app.getPersistedSnapshot())].join('\n');
  for (const secret of ['ana:first-secret', 'bo:second-secret']) {
    expect(text.includes(secret), secret).toBe(false);
    expect(text.includes(base64(secret)), `${secret} in base64`).toBe(false);
  }
  const passwords = new Set(Array.from(text.matchAll(/"password":"(.*?)"/g), ([, password]) => password));
  expect([...passwords]).toEqual([noPassword]);
});
