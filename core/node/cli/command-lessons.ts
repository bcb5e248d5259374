import { lessons } from '../../../lessons/index.ts';
import type { Model } from '../../../lessons/kit/model.ts';
import { formatColumns } from '../../text/sentence.ts';
import type { Options } from './options.ts';
import { UsageError } from '../wire/usage-error.ts';
import type { Lesson } from '../../../lessons/kit/lesson.ts';

/** `zootrope lessons` */
export function listLessons(operands: string[], { json }: Options): number {
  if (operands.length > 0) throw new UsageError(`"lessons" takes no operand, and was given "${operands[0]}"`);
  const text = json ? JSON.stringify({ lessons: lessons.map(summary) }) : lessons.map(page).join('\n\n');
  process.stdout.write(`${text}\n`);
  return 0;
}

/** Includes the names that only its earlier edition has, because `run` accepts those too. */
function summary({ earlier, ...lesson }: Model) {
  const { id, title, question, path, vantage } = lesson;
  const editions = [lesson, ...(earlier ? [earlier] : [])];
  const variants = unique(editions.flatMap((edition) => edition.variants));
  const knobs = unique(
    editions.flatMap((edition) => Object.entries(edition.knobs).map(([id, knob]) => ({ id, ...knob }))),
  );
  const claims = unique(
    editions.flatMap(claimsOf).flatMap(({ id, was = [], statement }) => [id, ...was].map((id) => ({ id, statement }))),
  );
  return {
    id,
    title,
    question,
    path,
    vantage,
    variants: variants.map((variant) => ({ id: variant.id, title: variant.title })),
    knobs: knobs.map(({ id, unit, value, min, max }) => ({ id, unit, default: value, min, max })),
    claims,
  };
}

function page(lesson: Lesson): string {
  const { id, title, question, path, minutes, vantage, seed, variants, knobs } = lesson;
  const knobRows = Object.entries(knobs).map(([knob, { label, unit, value, min, max, choices }]) => {
    return [knob, choices?.[value - min] ?? `${value} ${unit}`, choices?.join(', ') ?? `${min} to ${max}`, label];
  });
  return [
    `${id}: ${title}`,
    `  ${question}`,
    `  ${path} · ${minutes} minutes · seed ${seed} · ${vantage === 'client' ? 'also on a real ensemble' : 'simulation only'}`,
    '  Variants',
    ...table(variants.map((variant) => [variant.id, variant.summary])),
    '  Knobs',
    ...table(knobRows),
    '  Claims',
    ...table(claimsOf(lesson).map((claim) => [claim.id, claim.statement])),
  ].join('\n');
}

/** Each claim once, though several variants may make it. */
function claimsOf({ variants }: Pick<Model, 'variants'>) {
  return unique(variants.flatMap((variant) => variant.claims));
}

function unique<Named extends { id: string }>(all: readonly Named[]): Named[] {
  return all.filter((named, index) => all.findIndex(({ id }) => id === named.id) === index);
}

function table(rows: string[][]): string[] {
  return formatColumns(rows).map((line) => `    ${line}`);
}
