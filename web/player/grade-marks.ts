import type { RunGrade } from '../../lessons/kit/story/fifty-runs.ts';

/** The `data-mark` that colours a try by how it has ended. */
export const gradeMarks: Readonly<Record<RunGrade, string>> = { well: 'holds', late: 'waits', harm: 'harm' };
