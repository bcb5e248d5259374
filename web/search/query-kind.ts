const timeOfDay = /\d\d:\d\d:\d\d/;
const log =
  /\b(WARN(ING)?|ERROR|FATAL|INFO|DEBUG)\b|Exception|ErrorCode|ZOO_|\b0x[\da-f]+|\d{4,} ?ms|State change: |Connection dropped: |Len error|Packet len|\bzk: /;
/**
 * Sentences of a run: `take /lock`, `stand for leader`, `registers /services/api`, `calls payments 10 times`, `pays the
 * bank, tries`.
 */
const run =
  /[\w"”],? (takes? (\/|the lock( on \w+)?, works? \d)|stands? for lead|registers? (as |at )?\/|(calls?|pays?) (the )?[\w-]+( \d+ times| at once[,.\n]| within \d|, (tr(y|ies)|time|giv)|\n))/i;

/** No line of a run is a question, apart from a comment. */
const question = /^[^#\n]*(\?\s*$|\b(how (do|can|to|should)|why|what if)\b)/im;

/** Whether this is certainly a log, and not a title with an exception's name in it. */
export const isPastedLog = (text: string): boolean => timeOfDay.test(text) || text.trim().includes('\n');

/** Guesses the kind of a query, so that the log reader and the simulator are loaded only when they may be needed. */
export function queryKind(text: string): 'run' | 'log' | 'words' {
  if (
    run.test(text) &&
    !question.test(text.replace(/".*"/g, '')) &&
    (!timeOfDay.test(text) || /\bstarts at \d/i.test(text))
  )
    return 'run';
  return timeOfDay.test(text) || log.test(text) ? 'log' : 'words';
}
