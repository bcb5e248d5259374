/** A shop keeps its price in ZooKeeper. The reader lets in a client that has no password. */

import { range } from '../../../core/collections/range.ts';
import { emits, noChange } from '../../../core/machines/plan.ts';
import { type Replied, submit } from '../../../core/machines/session/events.ts';
import { textData, valueIn } from '../../../core/machines/session/replies.ts';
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
  withSession,
} from './run.ts';

export const folderPath = '/shop';
export const pricePath = '/shop/price';
export const price = '$20';
export const sales = 6;
const strangersPrice = '$1';
export const latencyMs = 260;

/** ZooKeeper's `CREATOR_ALL_ACL`. */
const creatorOnly = [{ perms: 31, scheme: 'auth', id: '' }];
const login = [{ scheme: 'digest', auth: textData('shop:secret') }];

function create(path: string, text: string, isProtected = false) {
  return {
    op: 'create' as const,
    path,
    data: textData(text),
    mode: 'persistent' as const,
    ...(isProtected && { acl: creatorOnly }),
  };
}

const shop = reactor<{ protects: readonly string[] }>('shop', {
  connected: ({ protects }) =>
    emits<{ type: string }>(
      submit('setup', create(folderPath, '', protects.includes(folderPath))),
      submit('setup', create(pricePath, price, protects.includes(pricePath))),
      ...protects.map((path) => note('protected', 0, path)),
    ),
  sell: (_, { order }: { order: number }) =>
    emits(submit(String(order), { op: 'getData', path: pricePath, watch: false })),
  replied: (_, reply: Replied) =>
    reply.body?.op === 'getData' ? emits(note('sold', Number(reply.id), valueIn(reply).value)) : noChange,
});

const attempts = {
  set: { op: 'setData', path: pricePath, data: textData(strangersPrice), version: -1 },
  delete: { op: 'delete', path: pricePath, version: -1 },
  create: create(pricePath, strangersPrice),
} as const;

function attempt(id: keyof typeof attempts): { type: string }[] {
  return [note('tries', 0, id), submit(id, attempts[id])];
}

/** It overwrites the price. If that is refused, it tries to replace the znode. */
const stranger = reactor('stranger', {
  tamper: () => emits(...attempt('set')),
  replied: (_, { id, error }: Replied) => {
    const answer = note(error ? 'refused' : 'allowed', 0, id);
    if (id === 'set' && error) return emits(answer, ...attempt('delete'));
    return id === 'delete' && !error ? emits(answer, ...attempt('create')) : emits(answer);
  },
});

function judge(run: FallacyRun): FallacyVerdict {
  const sold = notesOf(run, 'sold');
  const cheap = sold.filter(({ value }) => value !== price);
  const wasReplaced = notesOf(run, 'allowed').some(({ value }) => value === 'delete');
  if (cheap.length > 0)
    return {
      isGood: false,
      heading: `${counted(cheap.length, 'books')} sold for ${cheap[0]!.value}.`,
      why: wasReplaced
        ? 'The stranger deletes the price and creates a new one. For that, ZooKeeper checks only /shop, which is still open.'
        : 'The znodes have no access list (ACL) of their own. By default, anyone who can connect may write them.',
    };
  return {
    isGood: sold.length === sales,
    heading: `${counted(sold.length, 'books')} sold for ${price}.`,
    why:
      notesOf(run, 'refused').length > 0
        ? 'Both creates now get the shop’s ACL. The stranger can neither write the price nor delete it.'
        : 'Only the shop talks to ZooKeeper.',
  };
}

const protectedBy: Readonly<Record<string, string[]>> = { znode: [pricePath], all: [folderPath, pricePath] };

const answers: Readonly<Record<string, string>> = {
  'allowed set': `The stranger sets the price to ${strangersPrice}. The znode is open to all, so ZooKeeper accepts.`,
  'refused set': `The stranger tries to set the price to ${strangersPrice}. Only the shop may, so ZooKeeper refuses.`,
  'allowed delete': `The stranger deletes the price. A delete needs permission on ${folderPath}, which is open to all.`,
  'refused delete': `The stranger tries to delete the price. That needs permission on ${folderPath}, so ZooKeeper refuses.`,
  'allowed create': `The stranger creates a new price of ${strangersPrice}.`,
};

function narrate(run: FallacyRun): FallacyStep[] {
  const newPrices = notesOf(run, 'sold').filter(({ value }, at, sold) => value !== sold[at - 1]?.value);
  return [
    ...stepsAt(newPrices, ({ value }) => `The shop reads the price, and sells a book for ${value}.`),
    ...stepsAt(
      [...notesOf(run, 'allowed'), ...notesOf(run, 'refused')],
      ({ what, value }) => answers[`${what} ${value}`]!,
    ),
  ];
}

export const secure: FallacySystem = {
  startMs: 2500,
  speed: 1.3,
  scenario: ({ level, fix = '' }) => ({
    actors: {
      ...withSession('shop', participant(shop, { protects: protectedBy[fix] ?? [] }), { auth: login }),
      ...(level > 0 && withSession('stranger', participant(stranger))),
    },
    ensemble: {},
    script: [
      ...range(sales).map((order) => ({ atMs: 2600 + order * 1100, to: 'shop/app', event: { type: 'sell', order } })),
      ...(level > 0 ? [{ atMs: 3730, to: 'stranger/app', event: { type: 'tamper' } }] : []),
    ].toSorted((a, b) => a.atMs - b.atMs),
    faults: [],
    network: steadyNetwork(latencyMs),
    endMs: 8800,
  }),
  judge,
  narrate,
};
