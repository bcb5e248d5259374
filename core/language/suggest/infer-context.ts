import { findAction, groupByName, lockPaths, startTimes, topicIn } from '../build/participants.ts';
import { ParseError } from '../parse/diagnostic.ts';
import { faultForms } from '../parse/faults.ts';
import { matchAny } from '../parse/form.ts';
import { parseSentence, type Sentence } from '../parse/parse-sentence.ts';
import { guessNames } from '../parse/parse-text.ts';
import type { Declaration } from '../parse/script.ts';
import { serviceOf } from '../parse/services.ts';
import { splitSentences, tokenize, type SourceSentence } from '../parse/tokens.ts';
import { rewriteActions } from './rewrite/actions.ts';
import { emptyContext, type ScriptContext } from './rewrite/context.ts';
import { finalCount } from './rewrite/counts.ts';
import { rewriteFault } from './rewrite/faults.ts';
import { wordsToNumbers } from './rewrite/rewrite-sentence.ts';

/** Works out what a text is about from the sentences that parse, as written or after a rewrite. */
export function inferContext(sentences: readonly SourceSentence[]): ScriptContext {
  const rewritten = sentences.map((sentence) => ({
    ...sentence,
    text: rewriteActions(sentence.text, emptyContext)?.text ?? sentence.text,
  }));
  const parsed = [...sentences, ...rewritten.filter(({ text }, at) => text !== sentences[at]!.text)]
    .filter(({ text }) => !/^(#|expect)/i.test(text))
    .flatMap(({ text }) => splitSentences([text]).flatMap((sentence) => tryParse(sentence.text)));
  const declarations = declarationsIn(parsed);
  const settings = parsed.flatMap((sentence) => ('setting' in sentence ? [sentence.setting] : []));
  const hosts = parsed.flatMap((sentence) => ('on' in sentence ? [{ on: sentence.on }] : []));
  const service = [...hosts, ...settings].map(serviceOf).find(Boolean);
  // If no declaration parses to its end, their first clauses still show the topic.
  const firstClauses = () => declarationsIn(rewritten.flatMap(({ text }) => tryParse(text.split(',')[0]!)));
  const names = [...new Set([...guessNames(sentences), ...guessNames(rewritten)])];
  const base = participantContext(declarations.length > 0 ? declarations : firstClauses(), names);
  const context: ScriptContext = {
    ...base,
    servers: settings.find((setting) => setting.servers !== undefined)?.servers ?? 1,
    hasTtl: base.hasTtl === true || settings.some((setting) => setting.ttlMs !== undefined),
    stepDownMs: Math.min(...declarations.flatMap(({ actions }) => findAction(actions, 'stepDown')?.ms ?? [])),
    service,
    sessionMs: settings.find((setting) => setting.sessionTimeoutMs !== undefined)?.sessionTimeoutMs,
    finalCount: finalCount(sentences.map(({ text }) => text)),
    // Any other setting may change how long it takes to get a free lock.
    ...(!service &&
      settings.every((setting) => setting.sessionTimeoutMs !== undefined) && { requests: lockRequests(declarations) }),
  };
  return { ...context, ...faultContext(sentences, context) };
}

function tryParse(sentence: string): Sentence[] {
  try {
    return [parseSentence(sentence, [])];
  } catch (error) {
    if (error instanceof ParseError) return [];
    throw error;
  }
}

function declarationsIn(sentences: readonly Sentence[]): Declaration[] {
  return sentences.flatMap((sentence) => ('declaration' in sentence ? [{ line: 0, ...sentence.declaration }] : []));
}

function participantContext(declarations: readonly Declaration[], names: readonly string[]): ScriptContext {
  const all = groupByName(declarations);
  const actions = all.flatMap((participant) => participant.actions);
  const services = [...new Set(actions.flatMap((action) => ('target' in action ? [action.target] : [])))];
  const starts = startTimes(all, 1600);
  return {
    ...emptyContext,
    names,
    startOrder: names.toSorted((a, b) => (starts[a] ?? 0) - (starts[b] ?? 0)),
    services,
    layers: services.filter((service) =>
      all.some(({ name, actions }) => name === service && findAction(actions, 'call')),
    ),
    hasPermits: actions.some(({ does }) => does === 'permit'),
    paths: lockPaths(all),
    hasTtl: actions.some((action) => 'leaseMs' in action),
    about: topicIn(actions),
    slow: all.find((participant) => findAction(participant.actions, 'last'))?.name,
    written: findAction(actions, 'write')?.what,
  };
}

/** Known only if every client takes one lock and then works once. */
function lockRequests(declarations: readonly Declaration[]): NonNullable<ScriptContext['requests']> {
  const clients = groupByName(declarations).filter(({ name }) => !name.startsWith('/'));
  if (!clients.every(({ actions }) => /^take work(?: write)?$/.test(actions.map(({ does }) => does).join(' '))))
    return {};
  const starts = startTimes(clients);
  return Object.fromEntries(
    clients.map(({ name, actions }) => [name, { atMs: starts[name]!, path: findAction(actions, 'take')!.path }]),
  );
}

function faultContext(sentences: readonly SourceSentence[], context: ScriptContext): Partial<ScriptContext> {
  const scheduled: NonNullable<ScriptContext['scheduled']>[number][] = [];
  // In the order of the text, since who “the leader” is depends on the earlier faults.
  const rewritten = sentences.map((sentence) => {
    const text = rewriteFault(wordsToNumbers(sentence.text).text, { ...context, scheduled })?.text ?? sentence.text;
    scheduled.push(...tryParse(text).flatMap((parsed) => ('scheduled' in parsed ? [parsed.scheduled] : [])));
    return { ...sentence, text };
  });
  const endsMs = scheduled.flatMap(({ when, fault }) =>
    'atMs' in when && fault.forMs !== undefined ? [when.atMs + fault.forMs] : [],
  );
  const targets = scheduled.flatMap(({ fault }) => fault.targets);
  const [victim] = scheduled.length === 1 ? targets : [];
  return {
    faults: scheduled.length,
    scheduled,
    faultyServers: new Set(targets.filter((target) => /^server-\d$/.test(target))).size,
    ...(victim !== undefined && context.names.includes(victim) && { victim }),
    faultMs: lastFaultMs(sentences) ?? lastFaultMs(rewritten),
    ...(endsMs.length > 0 && { overMs: Math.max(...endsMs) }),
  };
}

/** Counts only faults with an explicit time: `10 s: kill ana`. */
function lastFaultMs(sentences: readonly SourceSentence[]): number | undefined {
  const times = sentences.flatMap(({ text }) => {
    const [time, colon, ...body] = tokenize(text);
    return time?.kind === 'time' && colon?.text === ':' && matchAny(faultForms, body) ? [time.value] : [];
  });
  return times.length === 0 ? undefined : Math.max(...times);
}
