import fc from 'fast-check';
import { expect, test } from 'vitest';
import { dueRows, emptyTable, itemsOf, oldestRow, rowOf, soonestMs, type CallTable } from './call-table.ts';
import { withChangedRow, withoutId, withoutRow, withRow } from './call-table.ts';

interface Listed {
  id: string;
  item: number;
  timeMs: number | undefined;
}

const change = fc.record({
  act: fc.constantFrom('add', 'add', 'add', 'add', 'remove', 'removeAll', 'removeOldest', 'change', 'store' as const),
  id: fc.nat(150).map((number) => `${number % 3 === 0 ? 'ana' : 'bo'}#${number}`),
  timeMs: fc.option(fc.nat(100), { nil: undefined }),
});

test('after any changes, and a trip through JSON, it answers as a list would', () => {
  fc.assert(
    fc.property(fc.array(change, { maxLength: 800, size: 'max' }), (changes) => {
      let table: CallTable<number> = emptyTable;
      let list: Listed[] = [];
      for (const [item, { act, id, timeMs }] of changes.entries()) {
        const row = rowOf(table, id);
        const listed = list.find((each) => each.id === id);
        expect(row?.item).toBe(listed?.item);
        if (act === 'add') [table, list] = [withRow(table, id, item, timeMs), [...list, { id, item, timeMs }]];
        if (act === 'remove' && row) [table, list] = [withoutRow(table, row), list.filter((each) => each !== listed)];
        if (act === 'removeAll') [table, list] = [withoutId(table, id), list.filter((each) => each.id !== id)];
        if (act === 'removeOldest' && list[0]) [table, list] = [withoutRow(table, oldestRow(table)!), list.slice(1)];
        if (act === 'store') table = JSON.parse(JSON.stringify(table)) as CallTable<number>;
        if (act === 'change' && row) {
          table = withChangedRow(table, row, item, timeMs);
          list = list.with(list.indexOf(listed!), { id, item, timeMs });
        }
        expect(soonestMs(table) ?? Infinity).toBe(Math.min(...list.map((each) => each.timeMs ?? Infinity)));
      }
      expect([table.length, itemsOf(table)]).toEqual([list.length, list.map(({ item }) => item)]);
      const due = list.filter(({ timeMs = Infinity }) => timeMs <= 30);
      expect(dueRows(table, (timeMs) => timeMs <= 30).map(({ item }) => item)).toEqual(due.map(({ item }) => item));
    }),
    { numRuns: 25 },
  );
});

test('a change leaves the earlier table as it was, so that a run can be rewound', () => {
  let table: CallTable<number> = emptyTable;
  for (let number = 0; number < 300; number++) table = withRow(table, `call#${number}`, number, number);
  const copy = structuredClone(table);
  const row = rowOf(table, 'call#150')!;
  withRow(table, 'call#150', 0, 0);
  withoutRow(table, row);
  withChangedRow(table, row, 0);
  expect(table).toEqual(copy);
});
