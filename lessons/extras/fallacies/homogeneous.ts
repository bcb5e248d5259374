/** A shop sends order ids to a courier as JSON. The reader rewrites the courier in JavaScript. */

import { emits, noChange, post, type Worked } from '../../../core/machines/plan.ts';
import { reactor } from '../../../core/machines/workload/reactor.ts';
import { counted } from '../../../core/text/count.ts';
import {
  type FallacyRun,
  type FallacyStep,
  type FallacySystem,
  type FallacyVerdict,
  note,
  notesOf,
  participant,
  steadyNetwork,
  stepsAt,
  timer,
} from './run.ts';

export const customers = ['Ana', 'Bo', 'Cleo', 'Dev', 'Eli'];
export const latencyMs = 450;
export const driveMs = 500;

/** From 2^53 up, a double holds only every second integer. */
export const ids = customers.map((_, order) => String(2n ** 53n + BigInt(order)));

const shop = reactor<{ fix: string | undefined }>('shop', {
  dispatch: ({ fix }, { order }: { order: number }) => {
    const id = BigInt(ids[order]!);
    if (fix === 'schema' && BigInt.asIntN(64, id) !== id) return noChange;
    const label = post('courier', { type: 'label', order, json: fix === 'text' ? `"${id}"` : `${id}` });
    return emits<{ type: string }>(label, ...(fix === 'schema' ? [note('validated', order)] : []));
  },
});

/** Python's parser keeps every digit of an integer. JavaScript's is the real one. */
function readId(json: string, isJavaScript: boolean): string {
  return isJavaScript ? String(JSON.parse(json)) : json.replaceAll('"', '');
}

const courier = reactor<{ isJavaScript: boolean; read: readonly string[] }>('courier', {
  label: ({ isJavaScript, read }, { order, json }: { order: number; json: string }) => {
    const id = readId(json, isJavaScript);
    return { change: { read: [...read, id] }, effects: [note('read', order, id), timer(order, driveMs)] };
  },
  worked: ({ read }, { id }: Worked) => emits(note('delivered', Number(id), read[Number(id)])),
});

function judge(run: FallacyRun): FallacyVerdict {
  const delivered = notesOf(run, 'delivered');
  const wrong = delivered.filter(({ item, value }) => value !== ids[item]);
  const [first] = wrong;
  if (first)
    return {
      isGood: false,
      heading: `${counted(wrong.length, 'parcels')} went to the wrong house.`,
      why:
        notesOf(run, 'validated').length > 0
          ? 'Every id is a valid 64-bit integer when it leaves. The courier rounds it all the same.'
          : `JavaScript reads a JSON number as a double. So ${ids[first.item]} becomes ${first.value}, with no error.`,
    };
  const isText = run.messages.some(({ body }) => String(body['json']).startsWith('"'));
  return {
    isGood: delivered.length === customers.length,
    heading: `${counted(delivered.length, 'parcels')} reached the right house.`,
    why: isText ? 'A string has the same digits in every language.' : 'Both ends are Python, which keeps every digit.',
  };
}

function narrate(run: FallacyRun): FallacyStep[] {
  return stepsAt(notesOf(run, 'delivered'), ({ item, value }) =>
    value === ids[item]
      ? `The courier reads ${customers[item]}’s id exactly, and finds the right house.`
      : `The courier rounds ${customers[item]}’s id to ${value}. That is ${customers[ids.indexOf(value)]}’s, so the parcel goes there.`,
  );
}

export const homogeneous: FallacySystem = {
  startMs: 0,
  speed: 1,
  scenario: ({ level, fix }) => ({
    actors: { shop: participant(shop, { fix }), courier: participant(courier, { isJavaScript: level > 0, read: [] }) },
    script: customers.map((_, order) => ({ atMs: 1 + order * 750, to: 'shop', event: { type: 'dispatch', order } })),
    faults: [],
    network: steadyNetwork(latencyMs),
    endMs: 4200,
  }),
  judge,
  narrate,
};
