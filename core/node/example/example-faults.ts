/** The faults that a reader can cause in an example, and the words on the page for each. */
import type { ExampleControls } from '../../text/example-controls.ts';
import { connect } from '../client.ts';
import type { Example } from './examples.ts';
import { type FlakyService, retryAfterSeconds } from './flaky-service.ts';
import type { FreezableProcess } from './freezable-process.ts';

export interface ExampleFaults {
  controls: () => ExampleControls;
  /** @returns false if no button has this id. */
  press: (id: string) => Promise<boolean>;
}

interface Targets {
  connectString: string;
  /** Those that are running, by name. */
  processes: ReadonlyMap<string, FreezableProcess>;
  service: FlakyService;
}

export function exampleFaults(
  { gate, habits, words }: Example,
  { connectString, processes, service }: Targets,
): ExampleFaults {
  const canThrottle = habits.capacity < Infinity;
  let frozen: string | undefined;
  let hint = words.opening;
  let lastPress: Promise<unknown> = Promise.resolve();

  async function freeze(): Promise<void> {
    if (frozen !== undefined) return;
    const holder = (await firstInLine(connectString, gate))[0];
    const target = holder && processes.get(holder.name);
    await target?.freeze();
    // It may have released its permit just before it froze.
    if (target && (await firstInLine(connectString, gate)).some(({ znode }) => znode === holder.znode)) {
      frozen = holder.name;
      hint = `${frozen} is frozen. After 4 s, ZooKeeper expires its session. Wait until another ${words.process} has taken its place, and then wake it.`;
    } else {
      target?.wake();
      hint = service.isDown
        ? `Nobody holds ${words.permit} for long while the breakers are open. Fix the ${words.service} first.`
        : `Nobody held ${words.permit} at that moment, or it was changing hands. Try again.`;
    }
  }

  function wake(): void {
    if (frozen === undefined) return;
    processes.get(frozen)?.wake();
    hint = `${frozen} is awake, and has to find out whether it still holds ${words.permit}. Step back to see what it did.`;
    frozen = undefined;
  }

  function setDown(isDown: boolean): void {
    service.isDown = isDown;
    hint = isDown
      ? `The ${words.service} fails every request. Each ${words.process} retries until its breaker opens, and then stops calling.`
      : `The ${words.service} works again. After a while, each open breaker lets one trial call through, and closes if it succeeds.`;
  }

  function setThrottling(isThrottling: boolean): void {
    service.isThrottling = isThrottling;
    hint = isThrottling
      ? `The ${words.service} takes only one call at a time, so the gate is too wide. A second call gets a 429, with Retry-After ${retryAfterSeconds} s.`
      : `The ${words.service} takes ${habits.capacity} calls at a time again.`;
  }

  // Each id names a state to reach, so a second tab can't undo a press.
  const actions = new Map<string, () => void | Promise<void>>([
    ['freeze', freeze],
    ['wake', wake],
    ['break', () => setDown(true)],
    ['fix', () => setDown(false)],
  ]);
  if (canThrottle) actions.set('throttle', () => setThrottling(true)).set('unthrottle', () => setThrottling(false));

  const throttling = () =>
    service.isThrottling
      ? { id: 'unthrottle', label: 'Stop throttling' }
      : { id: 'throttle', label: 'Throttle the calls' };
  return {
    controls: () => ({
      hint,
      buttons: [
        frozen === undefined
          ? { id: 'freeze', label: `Freeze ${words.holder}` }
          : { id: 'wake', label: `Wake ${frozen}` },
        ...(canThrottle ? [throttling()] : []),
        service.isDown
          ? { id: 'fix', label: `Fix the ${words.service}` }
          : { id: 'break', label: `Break the ${words.service}` },
      ],
    }),
    async press(id) {
      const action = actions.get(id);
      if (action) await (lastPress = lastPress.then(action, action));
      return action !== undefined;
    },
  };
}

/** @returns the znodes that have a permit, with the names in their data. */
async function firstInLine(connectString: string, { path, permits }: Example['gate']) {
  const zk = await connect(connectString);
  try {
    const sequenceOf = (znode: string): number => Number(znode.slice(-10));
    const line = (await zk.getChildren(path)).toSorted((a, b) => sequenceOf(a) - sequenceOf(b));
    const named = async (znode: string) => ({ znode, name: String((await zk.getData(`${path}/${znode}`)).data) });
    return await Promise.all(line.slice(0, permits).map(named));
  } catch (error) {
    if ((error as Error).name === 'NoNode') return [];
    throw error;
  } finally {
    void zk.close();
  }
}
