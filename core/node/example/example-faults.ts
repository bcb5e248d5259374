/** The two faults that a reader can cause in the example, and the words on the page for each. */
import type { ExampleControls } from '../../text/example-controls.ts';
import { connect } from '../client.ts';
import type { FlakyBank } from './flaky-bank.ts';
import type { FreezableProcess } from './freezable-process.ts';

export interface ExampleFaults {
  controls: () => ExampleControls;
  /** @returns false if no button has this id. */
  press: (id: string) => Promise<boolean>;
}

interface Targets {
  connectString: string;
  /** Those that are running, by name. */
  replicas: ReadonlyMap<string, FreezableProcess>;
  bank: FlakyBank;
}

/** As in the replicas' program. */
const lockPath = '/billing';

export function exampleFaults({ connectString, replicas, bank }: Targets): ExampleFaults {
  let frozen: string | undefined;
  let hint = 'Three real processes take turns under one lock. Freeze the one that holds it, and watch the other two.';
  let lastPress: Promise<unknown> = Promise.resolve();

  async function freeze(): Promise<void> {
    if (frozen !== undefined) return;
    const holder = await holderOn(connectString);
    const replica = holder === undefined ? undefined : replicas.get(holder);
    await replica?.freeze();
    // It may have released the lock just before it froze.
    if (replica && holder === (await holderOn(connectString))) {
      frozen = holder;
      hint = `${holder} is frozen. After 4 s, ZooKeeper expires its session. Wait until the lock has passed on, and then wake it.`;
    } else {
      replica?.wake();
      hint = bank.isDown
        ? 'Nobody holds the lock for long while the breakers are open. Fix the service first.'
        : 'The lock was free or changing hands at that moment. Try again.';
    }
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
      ? 'The service fails every request. Each replica retries until its breaker opens, and then stops calling.'
      : 'The service works again. After a while, each open breaker lets one trial call through, and closes if it succeeds.';
  }

  // Each id names a state to reach, so a second tab can't undo a press.
  const actions = new Map<string, () => void | Promise<void>>([
    ['freeze', freeze],
    ['wake', wake],
    ['break', () => setBankDown(true)],
    ['fix', () => setBankDown(false)],
  ]);

  return {
    controls: () => ({
      hint,
      buttons: [
        frozen === undefined ? { id: 'freeze', label: 'Freeze the holder' } : { id: 'wake', label: `Wake ${frozen}` },
        bank.isDown ? { id: 'fix', label: 'Fix the service' } : { id: 'break', label: 'Break the service' },
      ],
    }),
    async press(id) {
      const action = actions.get(id);
      if (action) await (lastPress = lastPress.then(action, action));
      return action !== undefined;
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
