import { typedInstant } from '../parse/clock.ts';
import { serverNames } from '../../../simulator/scenario/faults.ts';
import { formatList } from '../../../text/sentence.ts';
import { effortOf, findAction, findInAny, startTimes, type Participant } from '../build/participants.ts';
import { formatTime } from '../parse/tokens.ts';
import { eventText, mainClaims, mainEvents } from './claims.ts';
import { actionIn } from './controls.ts';
import { clientSentences } from './declarations.ts';
import { draftOf, insertAt, lineEndOf, offer, type TextDraft, type Splice, type ProposedEdit } from './draft.ts';
import { textOf, withRole, type Phrase } from './outline.ts';
import {
  calledService,
  clientPhrases,
  faultsFor,
  hostPhrases,
  propertiesFor,
  settingSamples,
  spell,
} from './phrases.ts';
import { declaration, linesOfStart, spareNames, starts, unusedIn } from './starts.ts';
import type { AdditionKind, TextChoice } from './types.ts';

/** A new line, which by default is its label. */
type Line = Omit<ProposedEdit, 'edits'> & { sentence?: string };

/** A new line goes after the last one that has a phrase of these roles. */
const kinds: Record<AdditionKind, { linesFor: (draft: TextDraft) => Line[]; after: readonly Phrase['role'][] }> = {
  participant: { linesFor: participantLines, after: [] },
  setting: { linesFor: settingLines, after: ['action', 'service', 'setting'] },
  fault: { linesFor: faultLines, after: ['action', 'service', 'setting', 'fault'] },
  expect: { linesFor: expectLines, after: ['action', 'service', 'setting', 'fault', 'claim'] },
};

/** @returns lines to add; for a text in which nobody takes part, ways to start. */
export function additions(text: string, kind: AdditionKind): TextChoice[] {
  const draft = draftOf(text);
  if (!draft.setup) return offer(draft, startProposals(text));
  const present = new Set(draft.sentences.map((sentence) => textOf(text, sentence)));
  const lines = kinds[kind].linesFor(draft).filter(({ label, sentence = label }) => !present.has(sentence));
  return offer(
    draft,
    lines.map((line) => ({ ...line, edits: [newLine(draft, kind, line.sentence ?? line.label)] })),
  );
}

export function newLine(draft: TextDraft, kind: AdditionKind, line: string): Splice {
  const { text, sentences } = draft;
  const last = sentences.findLast(({ phrases }) => phrases.some(({ role }) => kinds[kind].after.includes(role)));
  const end = (last ?? clientSentences(draft).at(-1))?.to ?? text.length;
  return insertAt(end + /^.*/.exec(text.slice(end))![0].length, lineEndOf(text) + line);
}

function startProposals(text: string): ProposedEdit[] {
  const end = text.trimEnd().length;
  return starts.map((start) => {
    const lines = [...(end > 0 ? [''] : []), ...linesOfStart(start)];
    return { label: start.label, group: 'Start', edits: [insertAt(end, lines.join(lineEndOf(text)))], mayDrop: true };
  });
}

function expectLines(draft: TextDraft): Line[] {
  return mainClaims(draft).map(({ claim, group }) => ({ label: `expect ${claim}`, group }));
}

function faultLines(draft: TextDraft): Line[] {
  const { clients, faults } = draft;
  const client = clients.find(({ name }) => !faults.some(({ fault }) => fault.targets.includes(name))) ?? clients[0]!;
  const when = busyMoment(draft, client);
  const targets = [calledService(draft) ?? [], spell(draft, client.name)].flat();
  const lines = targets.flatMap((who) =>
    faultsFor(draft, who).map(({ words, node: { type, targets: ends } }) => {
      const isMessage = ends.length > 1 || type.startsWith('lose');
      const group = isMessage ? 'Messages' : ends[0] === 'server' ? 'Servers' : 'Processes';
      const sentence = `${when}: ${words}`;
      // An event before each label would hide what differs.
      const shown = /when|after/.test(when) ? { label: words, group: `${group}, ${when}` } : { label: sentence, group };
      return { ...shown, sentence, key: group === 'Processes' ? words : type };
    }),
  );
  const changes = propertiesFor(draft)
    .filter(({ node }) => (node.does === 'last' || node.does === 'fail') && node.forMs)
    .map(({ words }) => ({ label: `${when}: ${words}`, group: 'Slow or failing' }));
  return [...changes, ...lines, ...quorumLoss(draft, when)];
}

function quorumLoss({ settings: { servers = 1 } }: TextDraft, when: string): Line[] {
  const majority = serverNames(servers).slice(0, Math.ceil(servers / 2));
  return servers > 1 ? [{ label: `${when}: kill ${formatList(majority)} for 20 s`, group: 'Loss of quorum' }] : [];
}

/** @returns a trigger for a moment at which this client works, leads or calls. */
export function busyMoment(draft: TextDraft, client: Participant | undefined = draft.clients[0]): string {
  const { setup, clients, faults } = draft;
  if (!setup || !client) return '2 s';
  const at = (ms: number) => typedInstant(ms, draft.settings);
  const startMs = client.atMs ?? 0;
  const calmMs = Math.max(
    startMs,
    ...faults.map(({ when, fault }) => ('atMs' in when ? when.atMs + (fault.forMs ?? 0) : 0)),
  );
  if (calledService(draft)) return at(setup.calling ? calmMs + 10_000 : startTimes(clients)[client.name]!);
  if (setup.holds === 'registrar') return at(calmMs + 6000);
  const busyMs =
    setup.holds === 'election' ? (findAction(client.actions, 'stepDown')?.ms ?? Infinity) : effortOf(client).workMs;
  const intoMs = Math.min(2000, Math.round(busyMs / 2));
  const isFirst = client === clients[0] && clients.every(({ atMs }) => atMs === undefined);
  if (isFirst && intoMs >= 1000) return at(intoMs);
  const event = mainEvents(draft, spell(draft, client.name)).find(({ does }) => does === 'hold' || does === 'lead');
  if (!event) return at((setup.starts[client.name] ?? startMs) + intoMs);
  return `${intoMs === 0 ? 'when' : `${formatTime(intoMs)} after`} ${eventText(event)}`;
}

function participantLines(draft: TextDraft): Line[] {
  const { text } = draft;
  const [first] = clientSentences(draft);
  const phrases = first ? withRole(first, 'action') : [];
  const clauses = phrases.map((phrase) => textOf(text, phrase));
  const service = calledService(draft);
  const [name] = unusedIn(text, service ? spareNames.caller : spareNames.client);
  const [crowd] = unusedIn(text, service ? ['callers', 'users'] : ['workers', 'jobs']);
  const [next] = unusedIn(text, spareNames.target);
  const takes = clauses.filter((_, at) => actionIn(phrases[at]!)?.does === 'take');
  const reversed = clauses.map((clause) => takes[takes.length - 1 - takes.indexOf(clause)] ?? clause);
  const peers = [
    ...(name ? [declaration(name, clauses), declaration(name, reversed), `3 s: ${declaration(name, clauses)}`] : []),
    ...(crowd ? [declaration(`3 ${crowd}`, clauses)] : []),
    ...(crowd && service
      ? [
          `10 s: ${declaration(
            `50 ${crowd}`,
            clauses.map((clause) => (/^calls? /.test(clause) ? `call ${service} at once` : clause)),
          )}`,
        ]
      : []),
  ];
  const layers = service && next ? [`${service} calls ${next}, tries 3 times`, `${service} calls ${next}`] : [];
  return [...layers.map((label) => ({ label, mayDrop: true })), ...peers.map((label) => ({ label }))];
}

function settingLines(draft: TextDraft): Line[] {
  const { resources, settings } = draft;
  const lasting = resources.filter(({ atMs }) => atMs === undefined);
  const properties = propertiesFor(draft).filter(({ node }) => !findInAny(lasting, node.does));
  const hosts = (settings.on ?? calledService(draft)) ? [] : hostPhrases.slice(1);
  return [
    ...properties.map(({ words, node }) => ({ label: words, group: 'Properties', key: node.does })),
    ...hosts.map((label) => ({ label, group: 'Service', mayDrop: true })),
    ...settingSamples.map(({ words, node }) => ({ label: words, group: 'Settings', key: Object.keys(node)[0] })),
    { label: `note at ${typedInstant(3000, settings)}: Full GC`, group: 'Settings' },
    ...clientPhrases(draft).map((label) => ({ label, group: 'Client library' })),
  ];
}
