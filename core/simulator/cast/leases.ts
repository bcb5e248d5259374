/** Actors for leases: locks that expire by themselves. */

import type { Actors } from '../../kernel/actor.ts';
import { type CheckingHolderInput, checkingHolderMachine } from '../../machines/agreement/checking-holder.ts';
import { leaseMachine, type LeaseInput } from '../../machines/agreement/lease.ts';
import { leaseGrantorMachine, type LeaseGrantorInput } from '../../machines/agreement/lease-grantor.ts';
import { lockHolderMachine, type LockHolderInput } from '../../machines/lock/holder.ts';

/** A worker that holds a lease and writes to a resource. The lease takes a lock's address, `name/lock`. */
export function leaseHolder(input: LockHolderInput, lease: Parameters<typeof leaseOf>[2]): Actors {
  const [caller, lock] = [`${input.name}/caller`, `${input.name}/lock`];
  const wires = { acquire: [lock], release: [lock], close: [] };
  return { [caller]: { machine: lockHolderMachine, input, wires }, ...leaseOf(input.name, caller, lease) };
}

/** The same, but it checks its lease just before each write. */
export function checkingHolder(input: CheckingHolderInput, lease: Parameters<typeof leaseOf>[2]): Actors {
  const caller = `${input.name}/caller`;
  const lock = `${input.name}/lock`;
  const wires = { acquire: [lock], release: [lock], look: [lock], close: [] };
  const own = leaseOf(input.name, caller, lease)[lock]!;
  return {
    [caller]: { machine: checkingHolderMachine, input, wires },
    [lock]: { ...own, wires: { ...own.wires, looked: [caller] } },
  };
}

/** A lease at `name/lock` that `asker` asks for. */
function leaseOf(
  name: string,
  asker: string,
  lease: Omit<LeaseInput, 'name' | 'grantors'> & Partial<LeaseInput>,
): Actors {
  const wires = { held: [asker], lost: [asker], released: [asker], failed: [asker], refused: [], looked: [] };
  const input = { grantors: ['grantor'], ...lease, name };
  return { [`${name}/lock`]: { machine: leaseMachine, input, clocked: true, wires } };
}

/** Grants the lease, at the address `grantor`. @param disk what it remembers across a restart. */
export function grantor(input: LeaseGrantorInput, disk: readonly string[] = []): Actors {
  return { grantor: { machine: leaseGrantorMachine, input, clocked: true, wires: { leased: [], ended: [] }, disk } };
}
