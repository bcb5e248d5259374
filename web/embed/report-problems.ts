import type { TextRun } from '../../core/authoring/language/index.ts';
import type { Diagnostic } from '../../core/authoring/language/parse/diagnostic.ts';

/** @returns the note for a mistake, whose line is 0 if it is about an attribute. */
export function noteFor({ line, message, suggestion }: Omit<Diagnostic, 'code'>): Error {
  return new Error(
    `${line > 0 ? `line ${line}: ` : ''}${message}${suggestion === undefined ? '' : `. Try: ${suggestion}`}`,
  );
}

/** Logs a text's warnings. @throws with its first diagnostic. */
export function reportProblems({ script, diagnostics: [diagnostic] }: TextRun): void {
  if (diagnostic) throw noteFor(diagnostic);
  for (const { line, says } of [...(script.warnings ?? []), ...(script.ambiguities ?? [])])
    console.warn(`zootrope-figure: line ${line}: ${says}`);
}
