/** One part of what a search that found nothing says. */
export interface SummaryParagraph {
  topic: 'result' | 'unjudged' | 'idleClaim' | 'untried' | 'reached' | 'standIn' | 'assumed' | 'outside' | 'tried';
  text: string;
  /** Code to show after the text. */
  lines?: string[];
}

/** Whether a paragraph says that something wasn't tested. A search with one is neither a pass nor a failure. */
export function isGap({ topic }: SummaryParagraph): boolean {
  return topic === 'unjudged' || topic === 'idleClaim' || topic === 'untried';
}
