/** The grammar's actions, faults and settings, with a text's own names in place of those of the examples. */
import { typedStore } from '../parse/spellings.ts';
import { serverNames } from '../../../simulator/scenario/faults.ts';
import { writtenName } from '../../../text/names.ts';
import { allActions, findInAny, isBreaker, lockPaths } from '../build/participants.ts';
import { actionForms, objectOf, type Action } from '../parse/actions.ts';
import { faultForms, type FaultSentence } from '../parse/faults.ts';
import { firstWord, inSingular, isVerb, matchAny, type Form } from '../parse/form.ts';
import { clientsOn, serviceOf } from '../parse/services.ts';
import { settingForms } from '../parse/settings.ts';
import { formatTime, tokenize } from '../parse/tokens.ts';
import { uniqueBy, type TextDraft } from './draft.ts';
import { subjectsOf } from './outline.ts';

export interface FormSample<Node> {
  words: string;
  node: Node;
}

/** One example for each meaning: of synonyms, the first. */
export function samplesOf<Node>(forms: readonly Form<Node>[]): FormSample<Node>[] {
  const all = forms.map(({ example }) => ({ words: example, node: matchAny(forms, tokenize(example))! }));
  return uniqueBy(all, ({ node }) => JSON.stringify(node));
}

const verbs = actionForms.map(firstWord);
const actionSamples = samplesOf(actionForms);
const faultSamples = samplesOf(faultForms);

/** The grammar gives its examples of properties in the singular. */
const isProperty = ({ words }: FormSample<Action>) => !verbs.includes(words.split(' ')[0]!);
export const propertySamples = actionSamples.filter(isProperty);
export const settingSamples = samplesOf(settingForms).filter(({ node }) => !node.client);

/** Makes a clause agree with this many subjects. */
export function conjugate(clause: string, subjects: number): string {
  return clause.replace(/^\S+/, (word) => {
    const verb = verbs.find((other) => isVerb(word.toLowerCase(), other));
    if (verb === undefined) return word;
    return subjects > 1 ? verb : verb === 'have' ? 'has' : inSingular(verb);
  });
}

/** A name with its article, if the text gives it one. */
export function spell({ text, spellings }: TextDraft, participant: string): string {
  const name = writtenName(participant);
  if (spellings?.has(name)) return typedStore(name, { spellings });
  const words = ` ${text.toLowerCase().replace(/[\s,.:]+/g, ' ')} `;
  return words.includes(` the ${name} `) ? `the ${name}` : name;
}

/** Of a crowd, only the first two and the last. */
export function clientNames(draft: TextDraft): string[] {
  const all = draft.setup ? draft.names : draft.sentences.flatMap(subjectsOf);
  const listed = all.filter((_, at) => at < 2 || at === all.length - 1 || !draft.clients[at]?.isCrowd);
  return listed.slice(0, 8).map((name) => spell(draft, name));
}

/** The service that is paid, or called last. */
export function calledService(draft: TextDraft): string | undefined {
  const targets = allActions(draft.clients).flatMap((action) => ('target' in action ? [action.target] : []));
  const last = targets.find((name) => !draft.names.includes(name));
  return last && spell(draft, last);
}

/** Those that a fault may strike, the most likely first. */
export function targetNames(draft: TextDraft): string[] {
  const servers = serviceOf(draft.settings) ? [] : serverNames(draft.settings.servers ?? 1);
  return [calledService(draft) ?? [], clientNames(draft), 'the server', servers].flat();
}

/** What a client can do, in the plural. @param own the actions whose locks and services are preferred. */
export function clausesFor(draft: TextDraft, own: readonly Action[]): FormSample<Action>[] {
  const known = [...own, ...allActions(draft.clients)];
  return actionSamples
    .filter((sample) => !isProperty(sample))
    .map(({ words, node }) => {
      const field = ['path', 'what', 'target'].find((key) => key in node);
      const name = field && objectOf(known.find((action) => field in action));
      if (!name) return { words, node };
      return { words: words.replace(new RegExp(`(the )?${objectOf(node)}`), () => spell(draft, name)), node };
    });
}

/** The thing in this text that can have a property. */
export function ownerOf(draft: TextDraft, { does }: Action): string | undefined {
  if (does === 'permit') return lockPaths(draft.clients)[0];
  if (does === 'check') return draft.written && spell(draft, draft.written);
  if (['open', 'openAt', 'probe', 'slowCall'].includes(does)) return findInAny(draft.clients, 'call') && 'the breaker';
  return calledService(draft);
}

/** Whole sentences: `the report checks tokens`. */
export function propertiesFor(draft: TextDraft): FormSample<Action>[] {
  return propertySamples.flatMap(({ words, node }) => {
    const owner = ownerOf(draft, node);
    return owner ? [{ words: `${owner} ${words}`, node }] : [];
  });
}

/** A pause or a partition outlasts the session or the TTL. */
export function faultsFor(draft: TextDraft, who: string): FormSample<FaultSentence>[] {
  const { setup, settings, clients } = draft;
  const termMs = settings.sessionTimeoutMs ?? setup?.termMs ?? findInAny(clients, 'take')?.leaseMs ?? 0;
  const server = (settings.servers ?? 1) > 1 ? 'server-1' : 'the server';
  const service = calledService(draft) ?? server;
  const caller = draft.resources.some(isBreaker) && !setup?.sources ? 'the breaker' : clientNames(draft).at(-1);
  const peer = who === service ? (caller ?? server) : service;
  return faultSamples
    .filter(({ node }) => !setup || node.targets.length > 1 || setup.faultTypes.includes(node.type))
    .map(({ words, node }) => {
      const named = words.replace(/\bana\b|(?<=to )the server/g, (name) => (name === 'ana' ? who : peer));
      const isLong = node.type === 'pause' || node.type === 'partition';
      const forMs = isLong && Math.max(node.forMs!, termMs + Math.min(termMs, 30_000));
      return { words: forMs ? lasting(named, forMs) : named, node };
    });
}

export const lasting = (fault: string, ms: number): string => fault.replace(/ for \d[^"]*$/, ` for ${formatTime(ms)}`);

export const hostPhrases = Object.keys(clientsOn).map((host) => `on ${host}`);

export const clientPhrases = ({ settings }: TextDraft): string[] =>
  clientsOn[serviceOf(settings) ?? 'ZooKeeper'].map((client) => `client ${client}`);
