/** `zootrope watch --example`: three replicas of a job, their ZooKeeper, the bank that they call, and the reader's two faults. */
import { fileURLToPath } from 'node:url';
import type { ExampleControls } from '../../text/example-controls.ts';
import { connect } from '../client.ts';
import { startEnsemble } from '../serve/start-ensemble.ts';
import { packageFile } from '../wire/version.ts';
import { startFlakyBank } from './flaky-bank.ts';
import { startFreezable, type FreezableProcess } from './freezable-process.ts';

export interface RunningExample {
  connectString: string;
  /** For the terminal. */
  instructions: string;
  /** Starts the replicas. @returns an exit status, once they have all ended. */
  run(): Promise<number>;
  /** Ends the replicas, including a frozen one. */
  stop(): void;
  /** Also ends the ensemble and the bank. */
  close(): Promise<void>;
  controls(): ExampleControls;
  /** @returns false if no button has this id. */
  press(id: string): Promise<boolean>;
}

const names = ['billing-1', 'billing-2', 'billing-3'];
/** As in the replicas' program. */
const lockPath = '/billing';

/** @param env for the replicas. */
export async function startExample(env: NodeJS.ProcessEnv): Promise<RunningExample> {
  const program = fileURLToPath(packageFile('docs/examples/watch/replica.mjs'));
  const [zoo, bank] = await Promise.all([startEnsemble(), startFlakyBank()]);
  const { connectString } = zoo;
  const replicas = new Map<string, FreezableProcess>();
  let frozen: string | undefined;
  let isStopped = false;
  let hint = 'Three real processes take turns under one lock. Freeze the one that holds it, and watch the other two.';

  async function freeze(): Promise<void> {
    const holder = await holderOn(connectString);
    // Another press may have come first.
    if (frozen !== undefined) return;
    if (holder === undefined || !replicas.has(holder)) {
      hint = 'Nobody held the lock at that moment. Try again.';
      return;
    }
    frozen = holder;
    replicas.get(holder)!.freeze();
    hint = `${holder} is frozen. After 4 s, ZooKeeper expires its session. Wait until the lock has passed on, and then wake it.`;
  }

  function wake(): void {
    if (frozen === undefined) return;
    replicas.get(frozen)?.wake();
    hint = `${frozen} is awake, and has to find out whether it still holds the lock. Step back to see what it did.`;
    frozen = undefined;
  }

  function setBankDown(isDown: boolean): void {
    bank.isDown = isDown;
    hint = isDown
      ? 'The bank refuses every request. Each replica retries until its breaker opens, and then stops calling.'
      : 'The bank is back. After a while, an open breaker lets one trial call through, and closes if that call succeeds.';
  }

  // Each id names a state to reach, so a repeated request or a second tab can't undo a press.
  const actions = new Map<string, () => void | Promise<void>>([
    ['freeze', freeze],
    ['wake', wake],
    ['bank-down', () => setBankDown(true)],
    ['bank-up', () => setBankDown(false)],
  ]);

  function stop(): void {
    isStopped = true;
    for (const replica of replicas.values()) replica.kill();
  }

  async function runReplica(name: string): Promise<number> {
    const replica = startFreezable(program, { ...env, NAME: name, ZOOKEEPER: connectString, BANK: bank.url });
    replicas.set(name, replica);
    const status = await replica.ended;
    replicas.delete(name);
    if (frozen === name) frozen = undefined;
    return status;
  }

  return {
    connectString,
    instructions: [
      'Open that page, and press “Freeze the lock’s holder”. After 4 s its session expires, and the lock passes on.',
      'Then wake it, and press “Take the bank down” to see the breakers open. Ctrl-C ends the example.',
      `The three replicas run ${program}`,
    ].join('\n'),
    async run() {
      const statuses = isStopped ? [] : await Promise.all(names.map(runReplica));
      return isStopped ? 0 : (statuses.find((status) => status !== 0) ?? 0);
    },
    stop,
    async close() {
      stop();
      await Promise.all([zoo.close(), bank.close()]);
    },
    controls: () => ({
      hint,
      buttons: [
        frozen === undefined
          ? { id: 'freeze', label: 'Freeze the lock’s holder' }
          : { id: 'wake', label: `Wake ${frozen}` },
        bank.isDown
          ? { id: 'bank-up', label: 'Bring the bank back' }
          : { id: 'bank-down', label: 'Take the bank down' },
      ],
    }),
    async press(id) {
      await actions.get(id)?.();
      return actions.has(id);
    },
  };
}

/** @returns the name in the first znode of the lock's queue, or undefined if nobody holds the lock. */
async function holderOn(connectString: string): Promise<string | undefined> {
  const zk = await connect(connectString);
  try {
    const sequenceOf = (znode: string): number => Number(znode.slice(-10));
    const [first] = (await zk.getChildren(lockPath)).toSorted((a, b) => sequenceOf(a) - sequenceOf(b));
    return first && (await zk.getData(`${lockPath}/${first}`)).data?.toString();
  } catch (error) {
    if ((error as Error).name === 'NoNode') return undefined;
    throw error;
  } finally {
    void zk.close();
  }
}
