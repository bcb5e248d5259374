import { nowhere } from './rewrite/scene.ts';
import { settingInOurWords } from './rewrite/settings.ts';
import type { Diagnostic } from '../parse/script.ts';

/** What resilience4j calls what we need of a breaker's configuration, without marks and capitals, and what it takes unless said. */
const defaults = {
  failureratethreshold: '50',
  minimumnumberofcalls: '100',
  slidingwindowsize: '100',
  slidingwindowtype: 'COUNT_BASED',
  waitdurationinopenstate: '60000',
};
type Field = keyof typeof defaults;

const isField = (key: string): key is Field => Object.hasOwn(defaults, key);

/**
 * Somebody has pasted a circuit breaker's configuration, as YAML or as properties.
 *
 * @returns the text with the sentence that says the same in its place.
 */
export function pastedConfiguration(lines: readonly string[]): Diagnostic | undefined {
  const found = lines.map((line) => {
    const [, key = '', value = ''] = /^([\w.[\]-]+)\s*[:=]\s*(.*)$/.exec(line) ?? [];
    const field = key
      .split('.')
      .at(-1)!
      .replace(/[^a-z]/gi, '')
      .toLowerCase();
    return { line, field, value: value.replace(/\s*#.*$/, '').replace(/^'|'$/g, '') };
  });
  const first = found.findIndex(({ field }) => isField(field));
  if (first === -1) return undefined;
  const set: Record<Field, string> = { ...defaults };
  for (const { field, value } of found) if (isField(field) && value !== '') set[field] = value;
  const isOfIt = ({ field, value, line }: (typeof found)[number]) =>
    isField(field) || (value === '' && /^[\w.[\]-]+:$/.test(line)) || /resilience4j|circuitbreaker/i.test(line);
  const others = found.map((match, at) => (at === first ? sentenceOf(set) : isOfIt(match) ? '' : match.line));
  return {
    line: first + 1,
    message: 'That’s a configuration of resilience4j, and this is what it says',
    suggestion: others.filter((line) => line !== '').join('\n'),
    replacesText: true,
  };
}

function sentenceOf(set: Record<Field, string>): string {
  const [size, least] = [Number(set.slidingwindowsize), Number(set.minimumnumberofcalls)];
  const isTime = /time/i.test(set.slidingwindowtype);
  const calls = isTime
    ? `at least ${least} calls in ${size} s`
    : least < size
      ? `at least ${least} of the last ${size} calls`
      : `the last ${size} calls`;
  return `the breaker opens at ${set.failureratethreshold} % of ${calls} for ${timeIn(set.waitdurationinopenstate)}`;
}

/** `10s`, `PT10S`, `10000` and `10000ms`. */
function timeIn(value: string): string {
  const [, amount = '60', unit = ''] = /^(?:PT)?(\d+(?:\.\d+)?)\s*([a-z]*)$/i.exec(value) ?? [];
  if (/^m(in)?$/i.test(unit)) return `${amount} min`;
  return /^s/i.test(unit) ? `${amount} s` : `${Number(amount) / 1000} s`;
}

const serverKeys =
  /^(tickTime|initLimit|syncLimit|dataDir|dataLogDir|clientPort|(min|max)SessionTimeout|server\.\d+|autopurge\.\w+|4lw\.\S+|admin\.\S+)\s*=\s*(.*)$/i;

/** Somebody has pasted a ZooKeeper server's zoo.cfg. @returns what it is, and what it means for sessions. */
export function serverConfiguration(lines: readonly string[]): Diagnostic | undefined {
  const found = lines.flatMap((line, at) => {
    const [, key, , value] = serverKeys.exec(line) ?? [];
    return key === undefined ? [] : [{ line: at + 1, key: key.toLowerCase(), value: value! }];
  });
  if (found.length < 2) return undefined;
  const number = (key: string) => Number(found.find((candidate) => candidate.key === key)?.value ?? NaN);
  const tickMs = number('ticktime') || 3000;
  const [leastMs, mostMs] = [number('minsessiontimeout') || 2 * tickMs, number('maxsessiontimeout') || 20 * tickMs];
  const servers = found.filter(({ key }) => key.startsWith('server.')).length;
  const says = `That’s the configuration of a ZooKeeper server: whoever asks for a session gets ${leastMs / 1000} s at least and ${mostMs / 1000} s at most`;
  const others = lines.filter((line) => line !== '' && !serverKeys.test(line));
  // Without anybody who takes part there is nothing to run.
  const isText = others.some((line) => !/^(#|expect)/i.test(line));
  if (!isText) return { line: found[0]!.line, message: says, isAbsent: true };
  const count = [1, 3, 5].includes(servers) ? [`${servers} servers`] : [];
  return { line: found[0]!.line, message: says, suggestion: [...count, ...others].join('\n'), replacesText: true };
}

/** Somebody has pasted nothing but `key: value`. @returns what of it a text can say. */
export function otherConfiguration(lines: readonly string[]): Diagnostic | undefined {
  const written = lines.filter((line) => line !== '' && !line.startsWith('#'));
  const isProperty = (line: string) =>
    /^-?\s*[a-z][\w.-]*\s*[:=](?!=)/i.test(line) && !/^(when|at|after|expect)\b/i.test(line);
  if (written.length < 3 || !written.every(isProperty)) return undefined;
  const said = written.flatMap((line) => settingInOurWords(line, nowhere)?.text ?? []);
  const means = said.length === 0 ? '' : `. What it says here is “${said.join('” and “')}”`;
  return {
    line: lines.indexOf(written[0]!) + 1,
    message: `That’s a configuration, and a text says who does what${means}`,
  };
}
