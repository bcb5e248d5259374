/** A run's records, indexed for the readers of this folder. */
import { bisect } from '../../../collections/bisect.ts';
import { groupBy } from '../../../collections/group-by.ts';
import type { Instant } from '../../../pictures/stage/track.ts';
import type { DesignEffect, DesignMark, DesignScope } from '../../../machines/program/design-protocol.ts';
import { participantOf } from '../../../trace/participant-of.ts';
import type { ArriveRecord, LostRecord, StepRecord } from '../../../trace/record.ts';
import type { DesignRun } from '../design.ts';

/** Where and when something happens. An effect's `seq` is that of its step, plus a fraction. */
export interface RunPoint extends Instant {
  who: string;
  line?: number | undefined;
  scope?: DesignScope | undefined;
}

type EffectOf<Type> = DesignEffect & { type: Type } & RunPoint;
export type MarkAt<Kind> = DesignMark & { is: Kind } & RunPoint;

export interface DiagramSource extends DesignRun {
  effects<Type extends DesignEffect['type']>(type: Type): EffectOf<Type>[];
  marks<Kind extends DesignMark['is']>(kind: Kind): MarkAt<Kind>[];
  /** @param machine as in an address, without its number: `retry`. */
  steps(machine: string): StepRecord[];
  /** By the `seq` of a send. The first is that of the message, and any others are those of its duplicates. */
  endings: ReadonlyMap<number | null, (ArriveRecord | LostRecord)[]>;
  nameOf(id: string): string;
}

export function diagramSource(run: DesignRun): DiagramSource {
  const steps = groupBy(
    run.records.filter((record) => record.kind === 'step'),
    ({ actor }) => /\/([a-z]+)/i.exec(actor)?.[1],
  );
  const byType = groupBy((steps.get('code') ?? []).flatMap(effectsOf), ({ type }) => type);
  const effects = <Type extends DesignEffect['type']>(type: Type) => (byType.get(type) ?? []) as EffectOf<Type>[];
  const marks = groupBy(
    effects('marked').map(({ mark, who, atMs, seq, line, scope }) => ({ who, atMs, seq, line, scope, ...mark })),
    ({ is }) => is,
  );
  const endings = run.records.filter((record) => record.kind === 'arrive' || record.kind === 'lost');
  return {
    ...run,
    effects,
    marks: <Kind extends DesignMark['is']>(kind: Kind) => (marks.get(kind) ?? []) as MarkAt<Kind>[],
    steps: (machine) => steps.get(machine) ?? [],
    endings: groupBy(endings, ({ cause }) => cause),
    nameOf: (id) => run.plan.columns.find((column) => column.id === id)?.name ?? id,
  };
}

function effectsOf({ actor, atMs, seq, effects }: StepRecord): (DesignEffect & RunPoint)[] {
  const who = participantOf(actor);
  return effects.map((effect, index) => ({
    who,
    atMs,
    seq: seq + (index + 1) / (effects.length + 1),
    ...(effect as unknown as DesignEffect),
  }));
}

export function pointOf({ actor, atMs, seq }: Instant & { actor: string }): RunPoint {
  return { who: participantOf(actor), atMs, seq };
}

interface KeyedSearch<Item> {
  before(key: string, seq: number): Item | undefined;
  after(key: string, seq: number): Item | undefined;
}

/** Finds the nearest item with a key, because ids and addresses are reused. @param items in the order of the run. */
export function searchBy<Item extends { seq: number }>(
  items: readonly Item[],
  keyOf: (item: Item) => string,
): KeyedSearch<Item> {
  const groups = groupBy(items, keyOf);
  const near = (offset: number) => (key: string, seq: number) => {
    const group = groups.get(key) ?? [];
    return group[bisect(group, (item) => item.seq > seq) + offset];
  };
  return { before: near(-1), after: near(0) };
}

export function earliest<Item extends Instant>(items: readonly (Item | undefined)[]): Item | undefined {
  return items.reduce((first, item) => (item && item.seq < (first?.seq ?? Infinity) ? item : first), undefined);
}
