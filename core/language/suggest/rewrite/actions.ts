import { formatList } from '../../../text/sentence.ts';
import { isActionVerb } from '../../parse/actions.ts';
import { withoutArticles } from '../../parse/form.ts';
import { jobDuration } from '../../parse/parse-text.ts';
import { tokenize } from '../../parse/tokens.ts';
import { rewriteFault } from './faults.ts';
import { rewriteSetting } from './settings.ts';
import { actionRules, type RewriteRule, sentenceRules } from './action-rules.ts';
import { time, type Rewrite, type ScriptContext } from './context.ts';

/** The subject is split off first, so that a name is never taken for a verb: `store pays visa`. */
const subject =
  /^(?:(?:\d+|two|three|four|five|six|ten) [\w-]+|(?:the )?[\p{L}][\p{L}\d_-]*(?:(?:,? and |, | & | \+ )(?:the )?[\p{L}][\p{L}\d_-]*)*) (?=\S)/iu;

/** `bo starts at 1 s, takes /lock` */
const startsAt = new RegExp(`^([\\w-]+) (?:starts|arrives|joins) (?:at |after )?(${time})(?: later)?(?:,| and) `, 'i');

/** `worker1 acquires /jobs for 30 seconds`, `frontend -> backend 50 rps, timeout 200ms`, `both work 12 s`. */
export function rewriteActions(sentence: string, context: ScriptContext): Rewrite | undefined {
  if (/^(?:nobody|no one)\b/i.test(sentence) || (jobDuration.test(sentence) && context.about === undefined))
    return undefined;
  const [, trigger = '', rest = sentence] =
    /^(\d\S* ?\w*:\s+)(.*)$/.exec(moveTimeFirst(sentence.replace(startsAt, '$2: $1 '))) ?? [];
  let text = rest.replace(
    /^(?:both|all(?: of them)?|everyone|everybody|they|each(?: of them)?)(?= )/i,
    () => formatList(context.names) || 'both',
  );
  const reasons: string[] = [];
  const applyRules = (part: string, all: readonly RewriteRule[]) =>
    all.reduce(
      (before, [words, replacement, explain]) =>
        before.replace(words, (...found: string[]) => {
          const reason = explain?.(found);
          if (reason !== undefined) reasons.push(reason);
          return typeof replacement === 'string'
            ? replacement.replace(/\$(\d)/g, (_, at: string) => found[Number(at)] ?? '')
            : replacement(found, context);
        }),
      part,
    );
  // `3 bots share /browser, each needs 5 s`
  text = applyRules(text, sentenceRules)
    .replace(
      /(,|\band\b) (?:they|each|it|he|she|both|all|(?:the )?(?:winner|holder|owner|leader)|who(?:ever)? (?:gets|has|holds|wins|leads)(?: it| the lock)?)(?: of them)? (?=\w)/gi,
      '$1 ',
    )
    .replace(/ each(?=,|$)/g, '');
  const [who = ''] = subject.exec(text) ?? [];
  text = `${who.trimEnd()}${applyRules(` ${text.slice(who.length)}`, actionRules)}`;
  // `the shop, uses a key`
  text = conjugate(
    text
      .replace(/^((?:the )?[\w-]+(?:(?:, | and )[\w-]+)*) ?, (?=\w+S )/, '$1 ')
      .replace(/^ ?,? /, '')
      .replace(/ +/g, ' ')
      .replace(/ ,/g, ','),
  );
  const split = splitOffSettings(text, context);
  const result = `${trigger}${split.text}`;
  return result === sentence ? undefined : { text: result, reasons: [...reasons, ...split.reasons] };
}

/** `ana takes /lock at 8 s, works 3 s` and `at 8 s ana takes /lock, works 3 s` → `8 s: ana takes /lock, works 3 s` */
function moveTimeFirst(sentence: string): string {
  const start = new RegExp(`^(?:at (${time}) (?=\\p{L})|([^,:]* /[^\\s,:]+) at (${time}|\\d+)(?=,|$))`, 'iu');
  if (/^(?:expect|assert)\b/i.test(sentence)) return sentence;
  const [all, first, action = '', then = ''] = start.exec(sentence) ?? [];
  if (all === undefined) return sentence;
  const when = first ?? (/\d$/.test(then) ? `${then} s` : then);
  return `${when}: ${action}${sentence.slice(all.length)}`;
}

/** Replaces the `S` that rules put after a verb with the ending that the subject needs. */
function conjugate(text: string): string {
  const tokens = withoutArticles(tokenize(text));
  const isSingular =
    tokens[0]?.kind === 'path' ||
    (tokens[0]?.kind === 'word' && ![',', 'and', '&', '+'].includes(tokens[1]?.text ?? ''));
  return text.replace(/\b(\w+)S\b/g, (_, verb: string) =>
    isSingular ? (verb === 'try' ? 'tries' : `${verb}s`) : verb,
  );
}

/** A setting or a fault among the actions becomes a separate sentence. */
function splitOffSettings(text: string, context: ScriptContext): Rewrite {
  const clauses = text.split(/, (?:and |but |then )*/);
  const [who = ''] = clauses[0]!.split(' ');
  const settings = clauses.map((clause) => {
    if (isActionVerb(clause.split(' ')[0]!.toLowerCase())) return undefined;
    const isTtl = /^ttl /.test(clause) && clauses.length > 1;
    const fault = / (?:after|at) \d/.test(clause) ? rewriteFault(`${who} ${clause}`, context) : undefined;
    return rewriteSetting(clause, context) ?? (isTtl ? { text: clause, reasons: [] } : fault);
  });
  const actions = clauses.filter((_, at) => settings[at] === undefined).join(', ');
  const sentences = [actions, ...settings.map((setting) => setting?.text)].filter(Boolean);
  return { text: sentences.join('. '), reasons: settings.flatMap((setting) => setting?.reasons ?? []) };
}
