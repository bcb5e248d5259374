import { setTimeout as sleep } from 'node:timers/promises';
import type { Member, RunningEnsemble } from '../servers/start-ensemble.ts';
import type { ZooKeeper } from '../../core/node/client.ts';
import { services } from './entry.ts';
import type { clientFaults, Fault, operatorFaults, serverFaults } from './faults.ts';
import type { Journal } from './journal.ts';
import type { Contender } from './start-contender.ts';

/** A JVM takes its time to start on a busy machine. */
const patienceMs = 120_000;

/** Done when every server is up again. @throws when one does not come back, or `signal` aborts. */
export async function strikeServer(
  { does, target, forMs, chance }: Fault<typeof serverFaults>,
  { members, leader, network }: RunningEnsemble,
  signal: AbortSignal | undefined,
): Promise<void> {
  const leads = await leader().catch(() => undefined);
  const others = members.filter((member) => member !== leads);
  const one = target === 'the leader' && leads ? leads : others[Math.floor(chance * others.length)]!;
  if (does === 'restart') for (const each of members) await restart(each, 'SIGTERM', forMs, signal);
  else if (does === 'kill') await restart(one, 'SIGKILL', forMs, signal);
  else {
    const { cutOff, cutOffAndReset, slow, heal } = network!;
    const faults = {
      stop: [() => one.kill('SIGSTOP'), () => one.kill('SIGCONT')],
      'cut off': [cutOff, heal],
      'slow the links to': [slow, heal],
      'cut off and replace': [cutOffAndReset, heal],
    } as const;
    const [begin, end] = faults[does];
    begin(one.id);
    await sleep(forMs, undefined, { signal });
    end();
  }
  await Promise.all(members.map((each) => each.serving(patienceMs)));
}

async function restart(
  member: Member,
  by: 'SIGTERM' | 'SIGKILL',
  afterMs: number,
  signal: AbortSignal | undefined,
): Promise<void> {
  member.kill(by);
  await sleep(afterMs, undefined, { signal });
  await member.start();
  await member.serving(patienceMs);
}

const delayMs = 200;

/** Done when it is over. @throws when `signal` aborts. */
export async function strikeClient(
  { does, forMs }: Pick<Fault<typeof clientFaults>, 'does' | 'forMs'>,
  { ways, running, restart }: Contender,
  signal: AbortSignal | undefined,
): Promise<void> {
  const all = (act: (way: Contender['ways'][number]) => void) => () => ways.forEach(act);
  const faults = {
    kill: [() => running.kill('SIGKILL'), restart],
    stop: [() => running.kill('SIGSTOP'), () => running.kill('SIGCONT')],
    'cut off': [all((way) => way.freeze()), all((way) => way.thaw())],
    'hang up on': [all((way) => way.cut()), () => undefined],
    'lose a reply to': [all((way) => void way.cutInMidFrame('server')), all((way) => way.spare())],
    'lose a request of': [all((way) => void way.cutInMidFrame('client')), all((way) => way.spare())],
    delay: [all((way) => way.delay(delayMs)), all((way) => way.delay(0))],
  } as const;
  const [begin, end] = faults[does];
  begin();
  await sleep(forMs, undefined, { signal });
  await end();
}

const places = {
  'the lock holder': '/nemesis/lock',
  'the leader': '/nemesis/election',
  'who has a permit': '/nemesis/semaphore',
  'a reader or a writer': '/nemesis/read-write-lock',
  'a registered service': services,
} as const;

/** @throws when it does not get through, as while servers are struck, or the znode has just gone. */
export async function strikeAsOperator(
  { target, chance }: Fault<typeof operatorFaults>,
  zk: ZooKeeper,
  { note }: Journal,
): Promise<void> {
  const place = places[target];
  const names = await zk.getChildren(place);
  const sequence = (name: string) => name.slice(-10);
  // The first in line holds, or is about to.
  const name =
    place === services
      ? names[Math.floor(chance * names.length)]
      : names.toSorted((a, b) => sequence(a).localeCompare(sequence(b)))[0];
  if (name === undefined) return;
  const path = `${place}/${name}`;
  // Answered in this order.
  const [stat] = await Promise.all([zk.exists(path), zk.delete(path)]);
  note({ is: 'removed', path, token: stat!.czxid });
}
