/**
 * A closing question is a short paragraph between the ending and the asides, whose only link is to another story. The page
 * moves it onto the card that leads on, if that is where the card leads.
 */
import type { ColumnPart, Located } from './column-text.ts';

export type LeadingPart = ColumnPart & { leadsTo?: string | undefined };

/** On a phone, more characters would push the card off the ending's screen. */
const longestQuestion = 200;
const link = /\[([^\]]*)\]\(([^)]*)\)/g;

/** Makes each closing question a part of its own. */
export function withClosingQuestions(parts: readonly ColumnPart[]): LeadingPart[] {
  const end = parts.findIndex(({ is, lines }) => is === 'beat' && lines[0]!.text.startsWith('::: end:'));
  const aside = parts.findIndex(({ is }, at) => at > end && (is === 'aside' || is === 'chapter'));
  return parts.flatMap((part, at) => {
    const isClosing = part.is === 'prose' && end >= 0 && at > end && (aside === -1 || at < aside);
    return isClosing ? splitAtQuestions(part.lines) : [part];
  });
}

function splitAtQuestions(lines: readonly Located[]): LeadingPart[] {
  const starts = lines.flatMap(({ text }, at) => (text !== '' && !lines[at - 1]?.text ? [at] : []));
  const parts: LeadingPart[] = [];
  for (const [at, start] of starts.entries()) {
    const paragraph = lines.slice(start, starts[at + 1]);
    const leadsTo = storyLinkedIn(paragraph.map(({ text }) => text).join(' '));
    const last = parts.at(-1);
    if (last && !last.leadsTo && !leadsTo) last.lines.push(...paragraph);
    else parts.push({ is: 'prose', lines: paragraph, leadsTo });
  }
  return parts;
}

function storyLinkedIn(paragraph: string): string | undefined {
  const [first, ...others] = paragraph.matchAll(link);
  const isShort = paragraph.replace(link, '$1').trim().length <= longestQuestion;
  return isShort && others.length === 0 ? /^\.\/([\w-]+)\.html$/.exec(first?.[2] ?? '')?.[1] : undefined;
}
