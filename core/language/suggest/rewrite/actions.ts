import { formatList } from '../../../text/sentence.ts';
import { actionForms } from '../../parse/actions.ts';
import { isVerb, withoutArticles } from '../../parse/form.ts';
import { isWork } from '../../parse/parse-text.ts';
import { tokenize } from '../../parse/tokens.ts';
import { faultInOurWords } from './faults.ts';
import { settingInOurWords } from './settings.ts';
import { actionRules, type RewriteRule, wholeRules } from './action-rules.ts';
import { time, type Rewrite, type ScriptContext } from './context.ts';

/** Who does it. What they are called is never read as something that they do: `store pays visa`. */
const subject =
  /^(?:(?:\d+|two|three|four|five|six|ten) [\w-]+|(?:the )?[\p{L}][\p{L}\d_-]*(?:(?:,? and |, | & | \+ )(?:the )?[\p{L}][\p{L}\d_-]*)*) (?=\S)/iu;

/** `bo starts at 1 s, takes /lock` */
const startsAt = new RegExp(`^([\\w-]+) (?:starts|arrives|joins) (?:at |after )?(${time})(?: later)?(?:,| and) `, 'i');

/** `worker1 acquires /jobs for 30 seconds`, `frontend -> backend 50 rps, timeout 200ms`, `both work 12 s`. */
export function actionsInOurWords(sentence: string, scene: ScriptContext): Rewrite | undefined {
  if (/^(?:nobody|no one)\b/i.test(sentence) || (isWork.test(sentence) && scene.about === undefined)) return undefined;
  const [, moment = '', rest = sentence] =
    /^(\d\S* ?\w*:\s+)(.*)$/.exec(begunAt(sentence.replace(startsAt, '$2: $1 '))) ?? [];
  let text = rest.replace(
    /^(?:both|all(?: of them)?|everyone|everybody|they|each(?: of them)?)(?= )/i,
    () => formatList(scene.names) || 'both',
  );
  const tells: string[] = [];
  const told = (part: string, all: readonly RewriteRule[]) =>
    all.reduce(
      (before, [words, ours, tellsOf]) =>
        before.replace(words, (...found: string[]) => {
          const tell = tellsOf?.(found);
          if (tell !== undefined) tells.push(tell);
          return typeof ours === 'string'
            ? ours.replace(/\$(\d)/g, (_, at: string) => found[Number(at)] ?? '')
            : ours(found, scene);
        }),
      part,
    );
  // `3 bots share /browser, each needs 5 s`
  text = told(text, wholeRules)
    .replace(
      /(,|\band\b) (?:they|each|it|he|she|both|all|(?:the )?(?:winner|holder|owner|leader)|who(?:ever)? (?:gets|has|holds|wins|leads)(?: it| the lock)?)(?: of them)? (?=\w)/gi,
      '$1 ',
    )
    .replace(/ each(?=,|$)/g, '');
  const [who = ''] = subject.exec(text) ?? [];
  text = `${who.trimEnd()}${told(` ${text.slice(who.length)}`, actionRules)}`;
  // `the shop, uses a key`
  text = conjugated(
    text
      .replace(/^((?:the )?[\w-]+(?:(?:, | and )[\w-]+)*) ?, (?=\w+S )/, '$1 ')
      .replace(/^ ?,? /, '')
      .replace(/ +/g, ' ')
      .replace(/ ,/g, ','),
  );
  const { kept, settings, tells: more } = apart(text, scene);
  tells.push(...more);
  const said = [kept, ...settings].filter((part) => part !== '').join('. ');
  return `${moment}${said}` === sentence ? undefined : { text: `${moment}${said}`, tells };
}

/** `ana takes /lock at 8 s, works 3 s` and `at 8 s ana takes /lock, works 3 s` → `8 s: ana takes /lock, works 3 s` */
function begunAt(sentence: string): string {
  const start = new RegExp(`^(?:at (${time}) (?=\\p{L})|([^,:]* /[^\\s,:]+) at (${time}|\\d+)(?=,|$))`, 'iu');
  const [all, first, action = '', then = ''] = /^(?:expect|assert)\b/i.test(sentence)
    ? []
    : (start.exec(sentence) ?? []);
  if (all === undefined) return sentence;
  const when = first ?? (/\d$/.test(then) ? `${then} s` : then);
  return `${when}: ${action}${sentence.slice(all.length)}`;
}

/** Puts in the endings that verbs have after the names before them. */
function conjugated(text: string): string {
  const tokens = withoutArticles(tokenize(text));
  const isOne =
    tokens[0]?.kind === 'path' ||
    (tokens[0]?.kind === 'word' && ![',', 'and', '&', '+'].includes(tokens[1]?.text ?? ''));
  return text.replace(/\b(\w+)S\b/g, (_, verb: string) => (isOne ? (verb === 'try' ? 'tries' : `${verb}s`) : verb));
}

/** A setting between what somebody does is a sentence of its own. */
function apart(text: string, scene: ScriptContext): { kept: string; settings: string[]; tells: string[] } {
  const clauses = text.split(/, (?:and |but |then )*/);
  const [who = ''] = clauses[0]!.split(' ');
  const settings = clauses.map((clause) => {
    if (isAction(clause)) return undefined;
    const isOurs = /^ttl /.test(clause) && clauses.length > 1;
    const strikes = / (?:after|at) \d/.test(clause) ? faultInOurWords(`${who} ${clause}`, scene) : undefined;
    return settingInOurWords(clause, scene) ?? (isOurs ? { text: clause, tells: [] } : strikes);
  });
  return {
    kept: clauses.filter((_, at) => settings[at] === undefined).join(', '),
    settings: settings.flatMap((setting) => setting?.text ?? []),
    tells: settings.flatMap((setting) => setting?.tells ?? []),
  };
}

const verbs = actionForms.map(({ pattern: says }) => says.split(' ')[0]!);
const isAction = (clause: string) => verbs.some((verb) => isVerb(clause.split(' ')[0]!.toLowerCase(), verb));
