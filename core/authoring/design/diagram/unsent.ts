/** A crash breaks a design by what it prevents, which only the run as written can tell. */
import { participantOf } from '../../../trace/participant-of.ts';
import { type DraftRow, landmark, noteAt } from './draft.ts';
import type { FaultDraft } from './faults.ts';
import { type DiagramSource, diagramSource } from './source.ts';

/** Names the request that was next at a participant's first crash, if it kept to the run as written until then and never sends it. */
export function unsentNotes(source: DiagramSource, { crashAfter }: FaultDraft): DraftRow[] {
  if (!source.asWritten) return [];
  const written = diagramSource(source.asWritten);
  return source.plan.columns.flatMap(({ id: who }) => {
    const crash = crashAfter(who, 0);
    if (!crash) return [];
    const planned = requestsOf(written, who);
    const sent = requestsOf(source, who);
    const before = sent.filter(({ seq }) => seq < crash.seq);
    const next = planned[before.length];
    const keptToPlan = before.every(({ kind }, index) => kind === planned[index]?.kind);
    if (!next || !keptToPlan || sent.some(({ kind }) => kind === next.kind)) return [];
    const point = { who, atMs: crash.atMs, seq: crash.seq + 0.5, line: next.line };
    const receiver = sent.some(({ label }) => label === next.label)
      ? ` to ${source.nameOf(participantOf(next.to))}`
      : '';
    return landmark(noteAt(point, 'risk', `Never sends “${next.label}”${receiver}`));
  });
}

function requestsOf(
  { effects }: DiagramSource,
  sender: string,
): { seq: number; line: number; to: string; kind: string; label: string }[] {
  return effects('post').flatMap(({ who, seq, line, to, message }) =>
    who === sender && message.type === 'invoke'
      ? { seq, line, to, kind: `${to} ${message.label}`, label: message.label }
      : [],
  );
}
