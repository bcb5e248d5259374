/** Something to show for a text that doesn't run. No name or number is ever taken from prose. */
import { hintFor, parse } from '../../../../core/authoring/language/index.ts';
import { limits } from '../../../../core/authoring/language/parse/limits.ts';
import { normalizedLines } from '../../../../core/authoring/language/parse/tokens.ts';
import { exampleTexts } from '../../../../lessons/extras/example-texts.ts';

/** One of the page's examples, without its `expect`: the author never made that claim. */
function stock(name: string): string {
  const { text } = exampleTexts.find((example) => example.name === name)!;
  return `# ${name}\n${text.replace(/^#.*\n|\nexpect .*/g, '')}`;
}

const lock = /\b(?:\w*(?<![bc])lock(?:s|ed)?|mutex|leases?|sessions?)\b| \/\w/;
const retries = /\bretr[yi]|\btr(?:y|ies|ied) (?:\w+ times|again)|\battempts\b/;
const load = /overload|capacity|throttl|\bpool\b|spike|herd|stampede|saturat|storm|at once|at a time|concurren/;
const caller = 'web calls api 4 times a second, gives up after 2 s, tries 3 times';
const storm = 'api serves 2 calls at a time, takes 400 ms, queues the rest\n5 s: pause api for 10 s';

/** The first topic with all of its cues in the text is chosen. */
const topics: readonly (readonly [example: string, ...cues: RegExp[]])[] = [
  [stock('A breaker'), /breaker|resilience4j|hystrix|half.?open/],
  [stock('Two locks'), /deadlock|(?:opposite|reverse|different) order|(?:for|on) each other/],
  [stock('Two leaders'), /\bleader|\belect|split.brain|\bmasters\b|standby/],
  [`# A rate limit\n${caller}\napi allows 3 calls a second`, /rate.?limit|\b429|\bquota|too many requests/],
  [stock('Read before the lock'), /lost update|updates? (?:\w+ )?lost|oversold|read.modify|increment/],
  [stock('A payment'), /\b(?:pays|paid|charg|billed|idempoten)/],
  [stock('Service discovery'), /regist(?:er|r)|discovery|eureka/],
  [stock('A semaphore'), /semaphore|\bpermits\b/],
  ['# A lock with a TTL\nana and bo take /lock with a TTL of 10 s, work 15 s, write the report', lock, /\bttl\b|setnx/],
  [stock('On Redis'), lock, /redis|redlock/],
  [stock('A killed holder'), lock, /\b(?:kill|sigkill|crash|die[sd]?\b|dead\b|oom|evict)/],
  [stock('A frozen holder'), lock],
  [stock('Retries on retries'), retries, /\blayers?\b|\bchain|amplif|->|→|which calls|each retr/],
  [`# A retry storm\n${caller}\n${storm}`, retries, load],
  [stock('Overload'), load],
  [`# A service goes down\n${caller}\n5 s: kill api for 10 s`, /\b(?:call|request|api\b|retr[yi]|time[sd]? ?out)/],
];

const nothingNear =
  'No example is close to this. Sentences can describe locks, elections, registrations, payments, retries, breakers and overload';

/** @returns a text that runs, whether it is made of the author's own lines, and what the author mentions that can't be simulated. */
export function nearestExample(text: string): { text: string; isOwn: boolean; unsupported: string[] } {
  const lines = normalizedLines(text.slice(0, limits.characters)).filter(Boolean).slice(0, limits.lines);
  const { script, diagnostics } = parse(lines.join('\n'));
  const wrong = diagnostics.flatMap(({ line, suggestion }) => (suggestion ? [] : (lines[line - 1] ?? [])));
  const names = script.declarations.flatMap((declaration) => declaration.names);
  const hints = wrong.flatMap((line) => line.split(/[,.;!?] /)).flatMap((clause) => hintFor(clause, names) ?? []);
  const unsupported = [...new Set(hints.filter(({ isUnsupported }) => isUnsupported).map(({ hint }) => hint))];
  const own = diagnostics
    .reduce(
      (all, { line, suggestion }) => all.toSpliced(line - 1, 1, suggestion ?? `# Left out: ${all[line - 1]}`),
      lines,
    )
    .join('\n');
  if (2 * wrong.length <= lines.length && parse(own).setup) return { text: own, isOwn: true, unsupported };
  const words = lines.join('\n').toLowerCase();
  const [example] = topics.find(([, ...cues]) => cues.every((cue) => cue.test(words))) ?? [];
  return {
    text: example ?? stock('A frozen holder'),
    isOwn: false,
    unsupported: example ? unsupported : [...unsupported, nothingNear],
  };
}
