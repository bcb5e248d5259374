/** What this lesson and its earlier edition both claim. */

import { getsTheLock, handedOn, handedOnToAll, heldWhileHung, passedOn } from '../../core/analysis/check/handed-on.ts';
import { all } from '../../core/analysis/check/verdict.ts';
import { keptWhileAlive, staysWithTheDead } from './checks.ts';

/** @param killed the variants in which Ana is killed. */
export function claimsOf(killed: readonly string[]) {
  return {
    'dead-and-holding': {
      statement: 'The lock stays with the dead holder for about as long as her session timeout.',
      check: staysWithTheDead,
      of: killed,
    },
    'handed-on': {
      statement: 'Once the holder is dead, the next one gets the lock, and nobody has to clean up.',
      check: handedOnToAll,
      of: killed,
    },
    'lost-only-by-the-dead': {
      statement: 'Nobody loses the lock while alive, and Bo has it at most 20 s after it is free.',
      check: all(keptWhileAlive, getsTheLock('bo'), handedOn(20_000)),
      of: ['told-to-stop'],
    },
    'hung-forever': {
      statement: 'While a hung holder sends heartbeats, the next one never gets the lock.',
      check: heldWhileHung,
      of: ['hung'],
    },
    goodbye: {
      statement: 'A holder that closes her session hands the lock on at once.',
      check: passedOn(100, 'closed'),
      of: ['told-to-stop'],
    },
  };
}
