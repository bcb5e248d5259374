/** The participants' fields after each row of a diagram. */
import type { Sequence, SequenceRow } from '../../../pictures/sequence/sequence.ts';
import type { DesignCase, DesignRun } from '../design.ts';

export interface ColumnFields {
  id: string;
  name: string;
  /** `promised = 2`. A changed one differs from the row before. */
  fields: { text: string; isChanged: boolean }[];
}

export interface RunOfCase {
  source: DesignCase;
  run: DesignRun;
}

/** @param runs those that the sequence shows. @returns for each row, the columns that have a field at any row of its case. */
export function rowFields({ rows, alternatives = [] }: Sequence, runs: readonly RunOfCase[]): ColumnFields[][] {
  const shared = rows.slice(0, alternatives[0]?.first);
  return [
    ...fieldsAlong(shared, runs[0]!),
    ...alternatives.flatMap(({ first, last, title }) => {
      const own = runs.find(({ source }) => source.title === title)!;
      return fieldsAlong([...shared, ...rows.slice(first, last + 1)], own).slice(shared.length);
    }),
  ];
}

function fieldsAlong(rows: readonly SequenceRow[], { source, run }: RunOfCase): ColumnFields[][] {
  const read = source.fieldReader(run);
  const columns = run.plan.columns
    .filter(({ kind }) => kind !== 'zookeeper')
    .map(({ id, name }) => ({ id, name, states: [read(id, 0), ...rows.map((row) => read(id, seqFor(row, id)))] }))
    .filter(({ states }) => states.some((texts) => texts.length > 0));
  return rows.map((_, index) =>
    columns.map(({ id, name, states }) => ({
      id,
      name,
      fields: states[index + 1]!.map((text) => ({ text, isChanged: !states[index]!.includes(text) })),
    })),
  );
}

/** An arrow's receiver has already handled it. */
function seqFor(row: SequenceRow, column: string): number {
  return (row.is === 'message' && row.to === column ? row.arrivalSeq : undefined) ?? row.seqs[0];
}
