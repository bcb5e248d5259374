import { createHash } from 'node:crypto';
import { expect } from 'vitest';
import { svgContent } from '../../../core/pictures/timeline/timeline-svg.ts';
import { writeTrace } from '../../../core/trace/ndjson.ts';
import type { SharedRuns } from '../../../lessons/kit/fixtures/shared-runs.ts';
import type { Variant } from '../../../lessons/kit/model.ts';
import { choicesOf } from '../../../lessons/kit/run.ts';

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 16);
}

/** The hashes of a variant's trace and figure show that a change to the code changed no run. */
export function expectPinnedRun({ model, view }: SharedRuns, variant: Variant): void {
  const { trace, figure } = view(choicesOf(model, variant));
  const svg = svgContent(figure(), { width: 960, height: 540 });
  // A new version number changes no run.
  const { writtenBy: _writtenBy, ...header } = trace.header;
  const text = writeTrace({ ...trace, header });
  expect(`trace ${hashOf(text)}, figure ${hashOf(JSON.stringify(figure()))}, svg ${hashOf(svg)}`).toMatchSnapshot();
}
