import { groupBy } from '../../../../collections/group-by.ts';
import { ownedBy } from '../actors.ts';
import { memoizeByKey } from '../../../../collections/memoize-by-key.ts';
import type { StageBox } from '../../stage.ts';
import { isServer } from '../../../../simulator/scenario/faults.ts';
import type { MachineId } from '../../../../machines/catalogue.ts';
import type { Naming } from '../../../../text/names.ts';
import { participantOf } from '../../../../trace/participant-of.ts';
import { type BankWords, bankWordsOf } from '../boxes/panels/bank.ts';
import { usesSemaphore } from '../boxes/line.ts';
import { leaseMachines } from '../boxes/states.ts';
import type { Run } from '../run.ts';

/** Who is who in the sentences of a stage. Every function takes an address or a participant. */
export interface StageCast {
  run: Run;
  boxes: readonly StageBox[];
  /** Undefined for a participant that isn't on the stage. */
  boxOf: (address: string) => StageBox | undefined;
  /** As it stands inside a sentence: `Ana`, `the stock`, `caller 3`, `ZooKeeper`. */
  name: (address: string) => string;
  /** `lock-0001`, `/price`. */
  znodeName: (path: string) => string;
  /** Whether a znode is the parent of numbered ones. */
  isLine: (path: string) => boolean;
  /** The id of the machine at an address. */
  machineAt: (address: string) => MachineId | undefined;
  /** The addresses at which a machine runs. */
  addressesOf: (machine: MachineId) => readonly string[];
  /** The boxes in which a machine runs. */
  boxesWith: (machine: MachineId) => ReadonlySet<StageBox | undefined>;
  bankWords: BankWords;
  hasPermits: (address: string) => boolean;
  /** What a process has while it is the holder. */
  heldBy: (address: string) => 'the lock' | 'the lease' | 'a permit';
}

export function stageCast(run: Run, boxes: readonly StageBox[]): StageCast {
  const zookeeper = boxes.find((box) => box.kind === 'zookeeper');
  const byMember = new Map(boxes.flatMap((box) => box.members.map((member) => [member, box] as const)));
  // A box without members, such as the orders, goes by its id.
  for (const box of boxes) if (!byMember.has(box.id)) byMember.set(box.id, box);
  // A bare word, such as `ana` for `/services/ana`, wouldn't read as a znode in a sentence.
  const znodeNames = new Map(zookeeper?.znodes.map(({ path, name }) => [path, /\d$/.test(name) ? name : path]));
  // A lesson may have its own name for the root.
  znodeNames.set('/', run.whoIs('/') === '/' ? 'the root znode' : run.whoIs('/'));
  const lines = new Set(zookeeper?.znodes.flatMap(({ path }) => /^(.*)\/[^/]*\d{10}$/.exec(path)?.[1] ?? []));
  const boxOf = memoizeByKey((address: string) => {
    const who = participantOf(address);
    // A recording calls all servers `ensemble`.
    return byMember.get(who) ?? (who === 'ensemble' || isServer(who) ? zookeeper : undefined);
  });
  const name = memoizeByKey((address: string) => {
    const box = boxOf(address);
    return box && box.kind !== 'crowd' ? nameOfBox(run, box) : run.whoIs(participantOf(address));
  });
  const machineAt = memoizeByKey((address: string) => run.actors[address]?.machine.id as MachineId | undefined);
  const byMachine = groupBy(Object.keys(run.actors), machineAt);
  const addressesOf = (machine: MachineId) => byMachine.get(machine) ?? [];
  // A name such as `etcd` stays in lower case at the start of a sentence.
  const lowerCase = new Set(boxes.filter((box) => (box.fullName ?? box.name) === box.id).map(({ id }) => id));
  const capitalize = (text: string) => (lowerCase.has(/^[\w-]*/.exec(text)![0]) ? text : run.capitalize(text));
  return {
    run: { ...run, capitalize },
    boxes,
    boxOf,
    name,
    znodeName: (path) => znodeNames.get(path) ?? path.replace(/^.*\d{6}(\d{4})$/, 'number $1'),
    isLine: (path) => lines.has(path),
    machineAt,
    addressesOf,
    boxesWith: memoizeByKey((machine: MachineId) => new Set(addressesOf(machine).map(boxOf))),
    bankWords: bankWordsOf(run.actors),
    hasPermits: memoizeByKey((address: string) => usesSemaphore(run, participantOf(address))),
    heldBy: memoizeByKey((address: string) => heldBy(run, participantOf(address))),
  };
}

/** Such a process watches several znodes at once. In a crowd, the totals would only hide who waits and who is woken. */
export function isInSemaphoreCrowd({ boxOf, hasPermits }: StageCast, address: string): boolean {
  return boxOf(address)?.kind === 'crowd' && hasPermits(address);
}

function heldBy(run: Run, who: string): ReturnType<StageCast['heldBy']> {
  if (usesSemaphore(run, who)) return 'a permit';
  const own = Object.values(ownedBy([who], run.actors));
  return own.some(({ machine }) => leaseMachines.includes(machine.id as MachineId)) ? 'the lease' : 'the lock';
}

/** `The stock` → `the stock`. */
export function nameOfBox({ whoIs, capitalize, startsWithName }: Naming, box: StageBox): string {
  const { id, fullName: name = box.name } = box;
  if (startsWithName(name)) return name;
  if (name === capitalize(whoIs(id))) return whoIs(id);
  return name
    .replace(/^(The|An?) /, (article) => article.toLowerCase())
    .replace(/^(First|Second|Third|Fourth) /, (ordinal) => `the ${ordinal.toLowerCase()}`);
}
