/**
 * Classifies the lines that an application logs about its own work.
 *
 * Limitation: this goes by English keywords, and no list of them is complete. A doubtful line is classified as
 * `mayWrite`.
 */
import type { WorkEvent } from './client-log.ts';

/** A whole word, not part of a path, a file name or a class name. */
const word = (words: string) => String.raw`(?<![\w.$/-])(?:${words})(?![\w$/-]|\.\w)`;

/** Joins the parts of a case-insensitive pattern. */
const anyCase = (...parts: string[]) => new RegExp(parts.join(''), 'i');

const written = 'wrote|written|writ(?:e|es|ing)|overwr(?:ote|itten|iting)|rewr(?:ote|iting)';
const changed = [
  'sav(?:es?|ed|ing)|stor(?:es|ed|ing)|persist(?:s|ed|ing)?|insert(?:s|ed|ing)?|updat(?:es?|ed|ing)|upsert(?:s|ed|ing)?',
  'upload(?:s|ed|ing)?|sen(?:ds?|t|ding)|publish(?:es|ed|ing)?|commit(?:s|ted|ting)?|append(?:s|ed|ing)?|delet(?:es?|ed|ing)',
  'remov(?:es|ed|ing)|export(?:s|ed|ing)|import(?:s|ed|ing)|flush(?:es|ed|ing)|post(?:ed|ing)|deliver(?:s|ed|ing)',
  'charg(?:es|ed|ing)|pa(?:id|ying)|bill(?:ed|ing)|transferr(?:ed|ing)|dispatch(?:es|ed|ing)|emitt(?:ed|ing)|produc(?:ed|ing)',
  'cop(?:ied|ying)|mov(?:ed|ing)|renam(?:ed|ing)|book(?:ed|ing)|process(?:ed|ing)|creat(?:ed|ing)|generat(?:ed|ing)|settl(?:ed|ing)',
].join('|');
const any = word(`${written}|${changed}`);

const isWritten = anyCase(word(written));
const isChanged = anyCase(String.raw`${any}|\b(?:POST|PUT|PATCH|DELETE) /|\bINSERT INTO\b|\bUPDATE \S+ SET\b`);
/** Up to three words between two that belong together. */
const gap = String.raw`(?:\s+[\w'’"-]+){0,3}?\s+`;

/** `write lock`, `write timeout`: no work at all. */
const isCompoundNoun =
  /\bwrites?[ -](?:lock|access|permission|timeout|buffer|latency|mode|concern|thread|quorum|ahead|rate|cache|load|path)s?\b|\bread[/ -]write\b/i;
const isSkipped = anyCase(
  String.raw`\b(?:skip(?:s|ped|ping)?|ignor(?:es|ed|ing)|suppress(?:es|ed|ing)|not|\w+n['’]t|no longer|never|no(?: more| further)?|stop(?:s|ped|ping)?`,
  String.raw`|without|won['’]t|refrain(?:s|ed|ing)?|instead of|paus(?:es|ed|ing)|suspend(?:s|ed|ing)?|halt(?:s|ed|ing)?|nothing(?: left)? to`,
  String.raw`|no need to|avoid(?:s|ed|ing)?|postpon(?:es|ed|ing)|cancel(?:s|l?ed|l?ing)?|dry[ -]run:?|would(?: have)?|disabl(?:es|ed|ing))`,
  `${gap}${any}|${any}${gap}(?:skipped|ignored|suppressed|disabled|postponed|cancell?ed|paused|suspended|stopped)\\b|${any} 0 `,
);
const isRefused = anyCase(
  String.raw`\b(?:fail(?:s|ed|ure|ing)?|unable|could(?: not|n['’]t)|cannot|can['’]t|did(?: not|n['’]t)|refus(?:es|ed|ing)|error|exception|not allowed)`,
  `${gap}${any}`,
  `|${word('writ(?:e|es|ing|ten)|sav(?:e|ing)|stor(?:e|ing)|insert(?:ing)?|updat(?:e|ing)|upload(?:ing)?|send(?:ing)?|publish(?:ing)?|commit(?:ting)?|delet(?:e|ing)|append(?:ing)?|post(?:ing)?|upsert')}`,
  String.raw`(?:\s+[^\s:;,]+){0,6}?:?\s+(?:was |were |is |has been |got )?(?:rejected|refused|denied|failed|aborted|forbidden|declined|timed out|rolled back|conflict(?:ed)?)(?=$|[\s]*[:;,.(!]|\s+(?:by|with|because|since|as|after|due|at|in|for)\b)`,
);
const isPlanned = anyCase(
  String.raw`\b(?:about to|going to|will|ready to|wait(?:s|ing)? (?:to|for)|wants? to|try(?:ing)? to|before|may|can|allowed to|until)${gap}${any}`,
);

/** `write error: broken pipe`, `rejected write of page 3`: something went wrong, though not in a form that is known. */
const isProblem = anyCase(
  String.raw`\b(?:writ(?:e|ing)\b.*\b(?:reject|refus|den[iy]|fenc(?:ed|ing off)|blocked|unsuccessful|broken pipe|connection reset|timeout\b|discard|dropped|queued|pending)`,
  String.raw`|write (?:error|fail)|(?:reject|refus|deny|denied|discard|drop|abort|block(?:ed|ing)|roll(?:ed|ing) back)\w*${gap}writ)`,
);
/** `last write was at …`, `rows written: 0`, `writing heap dump`: about writes, or not the program's work. */
const isMention = anyCase(
  String.raw`\b(?:last|previous|next|pending|check(?:s|ed|ing)?)\s+write\b|\bnothing${gap}writ|\bwrit(?:e|ten)\s*[:=]\s*0(?![\w.])`,
  String.raw`|\b(?:heap|thread|core) ?dump|\bpid ?file|\b(?:another|other|somebody|someone)${gap}(?:writing|wrote)\b`,
);
/** `write queue depth 12`, `total bytes written: 4096`: statistics are logged whether or not anything is written. */
const isMetric = anyCase(
  String.raw`\bwrite(?: [a-z]+)? (?:depth|backlog|count(?:er)?|throughput|speed|iops|ops|utili[sz]ation|stat(?:istic)?s|metrics|p(?:50|9\d+))\b`,
  String.raw`|\b(?:total|average|avg|median)(?: [a-z]+)? writ(?:e|ten)\b`,
);

const isUnsure = anyCase(
  [isPlanned, isProblem, isMention, isMetric, /\bwrites\b/].map(({ source }) => source).join('|'),
);

const held = 'lock|mutex|lease|leadership|leader latch|semaphore|permit';
const isAcquired = anyCase(
  String.raw`\b(?:acquired|got|obtained|took|gained|won|granted|entered|holding|i have|now holds?)\b(?:\s+\S+){0,4}?\s+\S*(?:${held})\b`,
  String.raw`|\b(?:${held})\b(?:\s+\S+){0,4}?\s+(?:acquired|obtained|granted|taken)\b`,
  String.raw`|\b(?:became|becoming|becomes|elected(?: as)?|i am|i['’]m|is now|now|took over as)(?: the)?(?: new)?(?: active)? (?:leader|master|primary|controller)\b`,
);
const isNotAcquired =
  /\b(?:not|n['’]t|fail\w*|unable|wait\w*|try\w*|attempt\w*|before|until|without|lost|losing|timed out|another|other|someone|somebody|by|would|will|cannot|if|already)\b/i;
const isReleased = anyCase(
  String.raw`\b(?:releas(?:ed|ing)|unlock(?:ed|ing)|relinquish(?:ed|ing)|gave up|giving up|given up|lost)\b(?:\s+\S+){0,4}?\s+\S*(?:${held})\b`,
  String.raw`|\b(?:${held})\b(?:\s+\S+){0,4}?\s+(?:released|relinquished|given up|lost)\b`,
  String.raw`|\b(?:resign(?:ed|ing)|step(?:ped|ping) down|no longer(?: the)? (?:leader|master|primary|active))\b`,
);
const isNotReleased = /\b(?:not|fail\w*|unable|before|until|waiting)\b/i;

const isAboutLocks = /lock|mutex|lease|lead|semaphore|permit|master|primary|controller|active|resign|step|release/i;
const isNegative =
  /\b(?:no|not|never|fail|unable|could|can|did|refus|error|exception|reject|den|abort|forbid|declin|timed|rolled|conflict|skip|ignor|suppress|stop|without|won|refrain|instead|paus|\w+n['’]t|suspend|halt|nothing|avoid|postpon|cancel|dry|would|disabl|0\b)/i;
/** `did not stop writing` */
const isDoubleNegative = /\b(?:not|never|\w+n['’]t)\s+(?:stop|skip|fail|refus|cancel|paus|halt|avoid)/i;
/** Just `released`, perhaps after the logger's name. */
const isBareRelease = (text: string) => /\breleased\W*$/i.test(text) && text.trim().split(/\s+/, 5).length < 5;

/** A fast pre-filter: most lines have none of these words. */
export const mayBeWork = anyCase(`${isChanged.source}|${isAboutLocks.source}`);

/** @returns what the line says the program did; undefined for most lines. */
export function workIn(text: string): WorkEvent | undefined {
  if (isAboutLocks.test(text)) {
    if ((isReleased.test(text) || isBareRelease(text)) && !isNotReleased.test(text)) return 'released';
    if (isAcquired.test(text) && !isNotAcquired.test(text)) return 'acquired';
  }
  if (!isChanged.test(text)) return undefined;
  const isWrite = isWritten.test(text);
  if (isWrite && isCompoundNoun.test(text)) return undefined;
  const isDenied = isNegative.test(text) && !isDoubleNegative.test(text);
  if (isDenied && isRefused.test(text)) return 'refused';
  if (isDenied && isSkipped.test(text)) return 'skipped';
  return isWrite && !isUnsure.test(text) ? 'wrote' : 'mayWrite';
}
