import type { Lesson } from '../lesson.ts';
import { variantOf } from '../model.ts';
import type { BeatText, Located, ReportProblem } from './markdown.ts';
import type { DangerLabel, RemediesBeat, Remedy } from './story.ts';

type Remedies = Pick<RemediesBeat, 'remedies' | 'runs' | 'danger' | 'canBeLate' | 'outcomes'>;

/**
 * Reads the list of a remedies beat. Each line is shown once its remedy has had its fifty runs.
 *
 *     - careful: She wrote before she heard.                    why it lost
 *     - corrected ✓: The report refuses her, however late.      why it won
 */
export function remediesIn(
  { items }: BeatText,
  lesson: Lesson,
  html: (text: Located) => string,
  report: ReportProblem,
): Remedies {
  const { remedies: ids, inTime, outcomes } = lesson.story;
  const idOf = (key: string) => key.replace(/ ✓$/, '');
  for (const { key, line } of items)
    if (!ids.includes(idOf(key))) report(line, `unknown remedy "${idOf(key)}"; expected one of: ${ids.join(', ')}`);
  const remedies = ids.map((id): Remedy => {
    const { title: name, summary: cost } = variantOf(lesson, id);
    const item = items.find(({ key }) => idOf(key) === id);
    return { id, name, cost, why: item ? html(item) : '', wins: item?.key.endsWith('✓') ?? false };
  });
  return {
    remedies,
    runs: 50,
    danger: dangerOf(lesson),
    canBeLate: inTime !== undefined,
    ...(outcomes && { outcomes }),
  };
}

/** Describes the first danger knob, by which the runs are sorted. */
function dangerOf({ story, knobs }: Lesson): DangerLabel {
  const knob = knobs[Object.keys(story.danger)[0] ?? ''];
  const groups = knob?.headings ?? knob?.choices;
  return { label: knob?.label ?? '', isTime: knob?.unit === 'ms', ...(groups && { groups }) };
}
