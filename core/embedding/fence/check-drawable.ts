import { UsageError } from '../../text/usage-error.ts';
import type { Trace } from '../../trace/record.ts';

/** @throws {UsageError} for a trace that has no figure. */
export function checkDrawable({ header, records }: Trace): void {
  if (header.lesson === '' && !header.cast)
    throw new UsageError("this is a client's trace of its locks; zootrope open draws it");
  if (header.design) throw new UsageError("this is a design's trace; zootrope figure draws it");
  if (header.program) throw new UsageError("an exercise's trace has no figure; zootrope check replays it");
  if (records.at(-1)?.kind !== 'end')
    throw new UsageError('the trace was cut short; a complete one ends with a record of kind "end"');
}
