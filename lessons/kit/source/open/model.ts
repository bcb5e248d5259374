import type { Harm } from '../../../../core/analysis/check/harm.ts';
import type { LaneOf } from '../../../../core/pictures/timeline/run-view.ts';
import { Feed } from '../../../../core/trace/feed.ts';
import type { Model } from '../../model.ts';
import { no, times, topic } from '../../outcome/note.ts';
import type { OutcomeReader } from '../../outcome/outcome.ts';
import type { Primer } from './primer.ts';

/** @returns a primer as Explore and the command line run it: each beat is a variant. */
export function modelOf(primer: Primer, lanes: readonly LaneOf[], outcome: readonly OutcomeReader[]): Model {
  const { id, title, question, path, seed, knobs, turns = {}, sources, beats, judge, code } = primer;
  return {
    id,
    title,
    question,
    path,
    seed,
    knobs,
    turns,
    sources,
    vantage: 'omniscient',
    variants: Object.entries(beats).map(([id, { title, knobs, scenario }]) => ({
      id,
      title,
      summary: '',
      knobs,
      scenario,
      claims: [],
    })),
    figure: { lanes },
    code,
    outcome: judge ? [harmsBy(judge), ...outcome] : outcome,
  };
}

function harmsBy(judge: NonNullable<Primer['judge']>): OutcomeReader {
  return (trace) => {
    const feed = new Feed();
    const harms: Harm[] = [];
    judge(feed, (harm) => harms.push(harm));
    for (const record of trace.records) feed.push(record);
    const note = topic('harm', 'Harm');
    return [harms.length > 0 ? note.harm(harms, times(harms.length)) : no(trace, note)];
  };
}
