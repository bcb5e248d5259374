import { verdictOf } from '../../language/judge/verdict.ts';
import { prove } from '../docs/prove.ts';
import { nameOfText, readText } from '../docs/text-file.ts';
import { UsageError } from '../wire/usage-error.ts';
import { timeUpTo, type TitledFigure } from './command-figure.ts';
import { withProgress } from './progress.ts';
import { simulateShowing } from './simulate-showing.ts';
import { diagnosticLines } from '../docs/report.ts';

/** @returns nothing for a text with mistakes, once they are said. */
export async function pictureOfText(file: string, at: string | undefined): Promise<TitledFigure | undefined> {
  const text = await readText(file);
  const proof = withProgress((bar) => prove(text, { simulate: simulateShowing(bar) }));
  const { figure, script: told } = proof.played;
  if (!figure) {
    process.stderr.write(`${diagnosticLines(proof, { file: nameOfText(file), firstLine: 1 }).join('\n')}\n`);
    return undefined;
  }
  const nowMs = at === undefined ? figure.endMs : timeUpTo(figure.endMs, at);
  if (nowMs === undefined) throw new UsageError(`--at takes a time of a text, such as 12s, not "${at}"`);
  const { says } = verdictOf(proof.played)!;
  return { title: told.title ?? 'Your own run', lead: says, figure, nowMs };
}
