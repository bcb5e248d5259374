import { typedInstant } from '../parse/clock.ts';
import { faultForms } from '../parse/faults.ts';
import { inPlural, matchAny } from '../parse/form.ts';
import { eventsIn, type Assertion } from '../parse/script.ts';
import { busyMoment, newLine } from './additions.ts';
import {
  amountsOf,
  eventsFor,
  eventText,
  frequenciesOf,
  mainClaims,
  mainEvents,
  subjectsFor,
  timeBounds,
} from './claims.ts';
import { controlsIn, groupNames } from './controls.ts';
import { clauseProposals, objectProposals, possessiveIn, subjectProposals, withNumbersOf } from './declarations.ts';
import { draftOf, insertAt, offer, removal, replace, tryParse, type TextDraft, type ProposedEdit } from './draft.ts';
import { spanAt, textOf, withRole, type Phrase, type SentenceOutline } from './outline.ts';
import {
  clientNames,
  clientPhrases,
  faultsFor,
  hostPhrases,
  lasting,
  settingSamples,
  spell,
  targetNames,
} from './phrases.ts';
import type { TextChoice, TextSpan } from './types.ts';

type Proposer = (draft: TextDraft, sentence: SentenceOutline, phrase: Phrase) => ProposedEdit[];

const proposers: Record<Phrase['role'], Proposer> = {
  subject: (draft, sentence) => [...subjectProposals(draft, sentence), ...timeProposals(draft, sentence)],
  action: clauseProposals,
  trigger: triggerProposals,
  fault: faultProposals,
  setting: settingProposals,
  service: serviceProposals,
  claim: claimProposals,
  bound: boundProposals,
};

/** @returns what fits at this place. A number has the choices of its phrase. */
export function choicesAt(text: string, offset: number): TextChoice[] {
  const draft = draftOf(text);
  const sentence = spanAt(draft.sentences, offset);
  if (!sentence) return [];
  const phrase = spanAt(sentence.phrases, offset) ?? sentence.phrases[0];
  const control = spanAt(controlsIn(text), offset);
  const isName = phrase && control?.kind === 'name' && phrase.role !== 'subject';
  const names = isName ? offer(draft, nameProposals(draft, sentence, phrase, control)) : [];
  if (names.length > 0) return names;
  return offer(draft, [
    ...(phrase ? proposers[phrase.role](draft, sentence, phrase) : []),
    { label: 'remove the line', group: 'Remove', edits: [removal(text, sentence)], mayDrop: true },
  ]);
}

function replacing(span: TextSpan, group: string, labels: readonly string[]): ProposedEdit[] {
  return labels.map((label) => ({ label, group, edits: [replace(span, label)] }));
}

/** Any of its words may be a name, so that a sentence with an unknown one can be put right. */
function parsed({ text }: TextDraft, sentence: SentenceOutline) {
  const words = sentence.phrases.flatMap(({ tokens }) => tokens.filter((_, at) => tokens[at + 1]?.text !== 'runs'));
  return tryParse(
    textOf(text, sentence),
    words.map((word) => word.text),
  );
}

function nameProposals(draft: TextDraft, sentence: SentenceOutline, phrase: Phrase, name: TextSpan): ProposedEdit[] {
  if (phrase.role === 'action') return objectProposals(draft, phrase);
  const words = textOf(draft.text, name);
  if (words.startsWith('/')) return replacing(name, 'Which lock', draft.setup?.paths ?? []);
  if (phrase.role === 'fault') {
    const [clients, written] = [clientNames(draft), draft.written ? [spell(draft, draft.written)] : []];
    const both =
      clients.length === 2 && !phrase.tokens.some(({ text }) => text === 'and') ? [clients.join(' and ')] : [];
    return replacing(
      name,
      'Who',
      [...targetNames(draft), ...written, ...both].map((who) => who + possessiveIn(words)),
    );
  }
  const own = parsed(draft, sentence);
  const statement = own && ('scheduled' in own ? own.scheduled : 'expectation' in own ? own.expectation : undefined);
  const event = statement && eventsIn({ line: 0, ...statement }).at(phrase.role === 'bound' ? -1 : 0);
  const groups = phrase.role === 'claim' ? groupNames : ['somebody'];
  return replacing(name, 'Who', event ? subjectsFor(draft, event.does, [...clientNames(draft), ...groups]) : []);
}

/** The first client that these phrases name. */
function clientIn(draft: TextDraft, phrases: readonly Phrase[]): string | undefined {
  const token = phrases
    .flatMap(({ tokens }) => tokens)
    .find(({ text }) => draft.names.includes(text) || text === 'somebody');
  return token && spell(draft, token.text);
}

function timeProposals(draft: TextDraft, sentence: SentenceOutline): ProposedEdit[] {
  if (withRole(sentence, 'trigger').length > 0) return [];
  const time = typedInstant(draft.setup?.calling ? 10_000 : 3000, draft.settings);
  return [{ label: `start at ${time}`, group: 'When', edits: [insertAt(sentence.from, `${time}: `)] }];
}

function triggerProposals(draft: TextDraft, sentence: SentenceOutline, trigger: Phrase): ProposedEdit[] {
  const body = sentence.phrases[sentence.phrases.indexOf(trigger) + 1];
  if (!body) return [];
  const own = /^(?:when|.*? after) (.*)/i.exec(textOf(draft.text, trigger))?.[1];
  const events = mainEvents(draft, clientIn(draft, sentence.phrases) ?? clientNames(draft)[0]).map(eventText);
  const delayed = (own ? [own] : events.slice(0, 1)).flatMap((event) => [`when ${event}`, `1 s after ${event}`]);
  return [
    ...replacing(trigger, 'When', [busyMoment(draft), '10 s', ...delayed, ...events.map((event) => `when ${event}`)]),
    { label: 'remove the time', group: 'Remove', edits: [replace({ from: trigger.from, to: body.from }, '')] },
  ];
}

function faultProposals(draft: TextDraft, sentence: SentenceOutline, phrase: Phrase): ProposedEdit[] {
  const { type, targets, forMs } = matchAny(faultForms, phrase.tokens)!;
  const [likely] = targetNames(draft);
  const isKnown = draft.setup?.names.includes(targets[0]!) || targets[0]!.startsWith('server-');
  const who = isKnown ? spell(draft, targets[0]!) : likely!;
  const proposals = faultsFor(draft, who).map(({ words, node }) => {
    const label = forMs === undefined ? words : lasting(words, forMs);
    return { label, group: 'Change to', key: node.type === type ? label : node.type, edits: [replace(phrase, label)] };
  });
  return [...proposals, ...timeProposals(draft, sentence)];
}

function settingProposals({ text }: TextDraft, _: SentenceOutline, phrase: Phrase): ProposedEdit[] {
  return settingSamples.flatMap(({ words }) => replacing(phrase, 'Change to', [withNumbersOf(text, phrase, words)]));
}

function serviceProposals(draft: TextDraft, _: SentenceOutline, phrase: Phrase): ProposedEdit[] {
  const all = draft.sentences.flatMap((sentence) => withRole(sentence, 'service'));
  const client = all.find(({ tokens }) => tokens[0]!.text !== 'on');
  const hosts = all.filter((other) => other !== client);
  const services = hostPhrases.map((label) => {
    const edits = (hosts.length > 0 ? hosts : [phrase]).map((host) => replace(host, label));
    return { label, group: 'Service', edits, mayDrop: true };
  });
  const libraries = clientPhrases(draft).map((label) => {
    const edits = [client ? replace(client, label) : newLine(draft, 'setting', label)];
    return { label, group: 'Client library', edits, mayDrop: true };
  });
  return phrase === client ? [...libraries, ...services] : [...services, ...libraries];
}

function claimIn(draft: TextDraft, sentence: SentenceOutline): Assertion | undefined {
  const own = parsed(draft, sentence);
  return own && 'expectation' in own ? own.expectation.claim : undefined;
}

/** Other claims about the same counter or event. */
function variantsOf(draft: TextDraft, claim: Assertion, client: string | undefined): string[] {
  if ('counter' in claim) return amountsOf(claim.counter);
  const { does, isState } = claim.event;
  const events = eventsFor(draft, client ? [client] : clientNames(draft).slice(0, 1)).filter(
    (event) => event.does === does,
  );
  const main = (isState ? undefined : events.at(-1)) ?? events[0];
  if (!main) return [];
  const isShared = draft.names.length > 1 && subjectsFor(draft, does, []).length === 0;
  const groups = [
    `everybody ${main.predicate}`,
    `nobody ${main.predicate}`,
    `at least 2 ${inPlural(`${main.predicate} `).trim().replace(/she$/, 'sh')}`,
  ];
  return [...frequenciesOf(main), ...events.map(eventText), ...(isShared ? groups : [])];
}

function claimProposals(draft: TextDraft, sentence: SentenceOutline, phrase: Phrase): ProposedEdit[] {
  const [claim, client] = [claimIn(draft, sentence), clientIn(draft, [phrase])];
  const time = phrase.tokens.find(({ kind }) => kind === 'time')?.text;
  const variants = claim ? variantsOf(draft, claim, client).map((words) => words.replace(/\d+ s\b/, time ?? '$&')) : [];
  const bounds = withRole(sentence, 'bound').length > 0 ? [] : boundsFor(claim);
  return [
    ...replacing(phrase, 'Change to', variants),
    ...bounds.map((label) => ({ label, group: 'When', edits: [insertAt(phrase.to, ` ${label}`)] })),
    ...mainClaims(draft, client).flatMap((other) => replacing(phrase, other.group, [other.claim])),
  ];
}

/** Only a state is true at an instant. */
function boundsFor(claim: Assertion | undefined, time?: string): string[] {
  const isState = claim && 'how' in claim && claim.event.isState;
  return timeBounds(time).filter((bound) => isState || !bound.startsWith('at'));
}

function boundProposals(draft: TextDraft, sentence: SentenceOutline, bound: Phrase): ProposedEdit[] {
  const [first, second] = bound.tokens;
  const [own, opposite] = first!.text === 'after' ? ['after', 'before'] : ['before', 'after'];
  const events = mainEvents(draft, clientIn(draft, [bound]) ?? clientNames(draft)[0]).map(eventText);
  const flipped = textOf(draft.text, bound).replace(/^\S+/, opposite);
  const times = boundsFor(
    claimIn(draft, sentence),
    second?.kind === 'time' || second?.kind === 'clock' ? second.text : undefined,
  );
  return [
    ...replacing(bound, 'When', [flipped, ...times, ...events.map((event) => `${own} ${event}`)]),
    {
      label: `remove “${textOf(draft.text, bound)}”`,
      group: 'Remove',
      edits: [replace({ from: bound.from - 1, to: bound.to }, '')],
    },
  ];
}
