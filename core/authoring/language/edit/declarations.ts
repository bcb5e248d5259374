/** Proposals for a sentence that says who does what. */
import { formatList } from '../../../text/sentence.ts';
import { topics } from '../build/participants.ts';
import { objectOf, type Action } from '../parse/actions.ts';
import { isNumber, tokenize } from '../parse/tokens.ts';
import { actionIn } from './controls.ts';
import { insertAt, lineEndOf, removal, replace, type TextDraft, type Splice, type ProposedEdit } from './draft.ts';
import { subjectsIn, subjectsOf, textOf, withRole, type Phrase, type SentenceOutline } from './outline.ts';
import { calledService, clausesFor, conjugate, ownerOf, propertySamples, spell, type FormSample } from './phrases.ts';
import { declaration, headcount, linesOfStart, spareNames, starts, unusedIn } from './starts.ts';

export const actionsOf = (sentence: SentenceOutline): Action[] =>
  withRole(sentence, 'action').flatMap((phrase) => actionIn(phrase) ?? []);

const isOfClients = (sentence: SentenceOutline) =>
  actionsOf(sentence).some(({ does }) => propertySamples.every(({ node }) => node.does !== does));

export const clientSentences = ({ sentences }: TextDraft): SentenceOutline[] => sentences.filter(isOfClients);

const agreeing = (sentence: SentenceOutline, clause: string) => conjugate(clause, subjectsOf(sentence).length);

const isTopic = (does?: Action['does']) => topics.some((topic) => topic === does);

/** The same clause on the other lines. Some things, such as a TTL, must be the same for all clients. */
export function twinsOf(draft: TextDraft, clause: Phrase): { sentence: SentenceOutline; twin: Phrase }[] {
  const meaning = JSON.stringify(actionIn(clause));
  return clientSentences(draft)
    .filter(({ phrases }) => !phrases.includes(clause))
    .flatMap((sentence) => withRole(sentence, 'action').map((twin) => ({ sentence, twin })))
    .filter(({ twin }) => JSON.stringify(actionIn(twin)) === meaning);
}

/** The proposal for its own line, and failing that, for the others too. */
function aloneOrAll(proposal: ProposedEdit, others: readonly Splice[]): ProposedEdit[] {
  if (others.length === 0) return [proposal];
  const { label, key = label, edits } = proposal;
  return [
    { ...proposal, mayDrop: false },
    { ...proposal, key, label: `${label} (for all)`, edits: [...edits, ...others] },
  ];
}

function samplesFor(draft: TextDraft, sentence: SentenceOutline, own: readonly Action[]): FormSample<Action>[] {
  if (isOfClients(sentence)) return clausesFor(draft, own);
  return propertySamples.filter(({ node }) => own[0] && ownerOf(draft, node) === ownerOf(draft, own[0]));
}

/** Keeps the author's numbers for as long as the new words begin like the old ones. */
export function withNumbersOf(text: string, old: Phrase, words: string): string {
  let end = { old: old.from, new: 0 };
  for (const [at, token] of tokenize(words).entries()) {
    const own = old.tokens[at];
    if (own?.kind !== token.kind || (!isNumber(own) && own.text.replace(/s$/, '') !== token.text.replace(/s$/, '')))
      break;
    end = { old: own.to, new: token.to };
  }
  return text.slice(old.from, end.old) + words.slice(end.new);
}

export function clauseProposals(draft: TextDraft, sentence: SentenceOutline, clause: Phrase): ProposedEdit[] {
  const [action, all, twins] = [actionIn(clause), actionsOf(sentence), twinsOf(draft, clause)];
  const samples = samplesFor(draft, sentence, action ? [action, ...all] : all);
  const verb = conjugate(clause.tokens[0]!.text, 2);
  const variants = samples.filter(({ words }) => conjugate(words, 2).split(' ')[0] === verb);
  const unused = samples.filter(({ node }) => !all.some(({ does }) => does === node.does));
  const change = (words: string, rest: Partial<ProposedEdit>) => {
    const label = withNumbersOf(draft.text, clause, agreeing(sentence, words));
    const others = twins.map((other) => replace(other.twin, agreeing(other.sentence, label)));
    return aloneOrAll({ label, edits: [replace(clause, label)], ...rest }, others);
  };
  const isMain = isTopic(action?.does);
  const replacements = isMain ? [] : unused.filter(({ node }) => !isTopic(node.does));
  return [
    ...variants.flatMap(({ words }) => change(words, { group: 'Change to', mayDrop: true })),
    ...stepProposals(draft, sentence, unused),
    ...replacements.flatMap(({ words, node }) => change(words, { group: 'Replace with', key: node.does })),
    ...(isMain || action?.does === 'read' ? topicProposals(draft) : []),
    ...orderProposals(draft, sentence, clause),
  ];
}

function stepProposals(
  draft: TextDraft,
  sentence: SentenceOutline,
  unused: readonly FormSample<Action>[],
): ProposedEdit[] {
  const others = isOfClients(sentence) ? clientSentences(draft).filter((other) => other !== sentence) : [];
  const [path] = unusedIn(draft.text, spareNames.path);
  const nextLock: FormSample<Action>[] =
    path && draft.setup?.holds === 'lock' ? [{ words: `take ${path}`, node: { does: 'take', path } }] : [];
  return [...unused, ...nextLock].flatMap((sample) => {
    const proposal = {
      label: agreeing(sentence, sample.words),
      group: 'Add',
      key: sample.node.does,
      mayDrop: nextLock.includes(sample),
      edits: [newStep(sentence, sample)],
    };
    return aloneOrAll(
      proposal,
      others.map((other) => newStep(other, sample)),
    );
  });
}

/** A new step goes before the first of these, or else at the end. */
const precedes: Partial<Record<Action['does'], readonly (Action['does'] | undefined)[]>> = {
  take: ['call', 'read', 'write'],
  renew: ['work', 'write'],
  read: ['work', 'write'],
  work: ['write', 'letGo'],
};

function newStep(sentence: SentenceOutline, { words, node }: FormSample<Action>): Splice {
  const clauses = withRole(sentence, 'action');
  const next = clauses.find((clause) => precedes[node.does]?.includes(actionIn(clause)?.does));
  const step = agreeing(sentence, words);
  return next ? insertAt(next.from, `${step}, `) : insertAt(sentence.to, `, ${step}`);
}

function withoutClause(sentence: SentenceOutline, clause: Phrase): Splice {
  const at = sentence.phrases.indexOf(clause);
  const [before, after] = [sentence.phrases[at - 1]!, sentence.phrases[at + 1]];
  return replace(
    before.role === 'subject' && after ? { from: clause.from, to: after.from } : { from: before.to, to: clause.to },
    '',
  );
}

function orderProposals(draft: TextDraft, sentence: SentenceOutline, clause: Phrase): ProposedEdit[] {
  const clauses = withRole(sentence, 'action');
  if (clauses.length === 1) return [];
  const words = textOf(draft.text, clause);
  const remove = aloneOrAll(
    { label: `remove “${words}”`, group: 'Remove', edits: [withoutClause(sentence, clause)], mayDrop: true },
    twinsOf(draft, clause).map((other) => withoutClause(other.sentence, other.twin)),
  );
  const before = clauses[clauses.indexOf(clause) - 1];
  if (!before || draft.setup?.holds !== 'lock') return remove;
  const earlier = textOf(draft.text, before);
  return [
    { label: `before “${earlier}”`, group: 'Move', edits: [replace(before, words), replace(clause, earlier)] },
    ...remove,
  ];
}

/** Replaces all that is declared, and the service. The names stay if the new story has room for them. */
function topicProposals(draft: TextDraft): ProposedEdit[] {
  const { text, sentences } = draft;
  const first = clientSentences(draft)[0]!;
  const own = textOf(text, withRole(first, 'subject')[0]!);
  const others = sentences.filter(
    (other) => other !== first && other.phrases.some(({ role }) => role === 'action' || role === 'service'),
  );
  const note = others.length > 0 ? `, in place of ${others.length + 1} lines` : '';
  return starts.map((start) => {
    const sizeOf = (who: string) => (headcount(who) > 5 ? 'crowd' : Math.min(2, headcount(who)));
    const who = sizeOf(own) === sizeOf(start.who) ? own : start.who;
    return {
      label: start.label + note,
      group: 'Do something else',
      edits: [
        replace(first, linesOfStart({ ...start, who }).join(lineEndOf(text))),
        ...others.map((other) => removal(text, other)),
      ],
      mayDrop: true,
    };
  });
}

/** Replaces each mention of a name in these sentences, with its article. */
function renaming(text: string, sentences: readonly SentenceOutline[], name: string, next: string): Splice[] {
  return sentences
    .flatMap(({ phrases }) => phrases.filter(({ role }) => role !== 'service' && role !== 'setting'))
    .flatMap(({ tokens }) =>
      tokens.flatMap((token, at) => {
        if (token.text !== name) return [];
        const { from } = tokens[at - 1]?.text === 'the' ? tokens[at - 1]! : token;
        return [replace({ from, to: token.to }, next + possessiveIn(textOf(text, token)))];
      }),
    );
}

export const possessiveIn = (name: string): string => /['’]s$/.exec(name)?.[0] ?? '';

/** For the lock, resource or service in a clause. */
export function objectProposals({ text, sentences }: TextDraft, clause: Phrase): ProposedEdit[] {
  const action = actionIn(clause);
  const name = objectOf(action);
  if (!action || !name) return [];
  const field = 'path' in action ? 'path' : 'what' in action ? 'what' : 'target';
  const spare = unusedIn(text, spareNames[field]);
  const paths = sentences.flatMap(actionsOf).flatMap((other) => (other.does === 'take' ? [other.path] : []));
  const here = field === 'path' ? [...paths, ...spare.slice(0, 1)] : [];
  return [
    ...spare.map((label) => ({ label, group: 'Rename', edits: renaming(text, sentences, name, label) })),
    ...here.map((label) => ({
      label,
      group: 'Only here',
      edits: renaming(text, [{ ...clause, phrases: [clause] }], name, label),
    })),
  ];
}

/** Puts other subjects before a sentence's clauses. Faults and claims follow a participant whose name changes. */
function withSubjects({ text, sentences }: TextDraft, sentence: SentenceOutline, who: string): Splice[] {
  const [old, next] = [subjectsOf(sentence), subjectsIn(tokenize(who))];
  const others = sentences.filter((other) => other !== sentence);
  return [
    replace(withRole(sentence, 'subject')[0]!, who),
    ...verbEdits(text, sentence, next.length),
    ...old.flatMap((name, at) => (next[at] && !next.includes(name) ? renaming(text, others, name, next[at]) : [])),
  ];
}

export function verbEdits(text: string, sentence: SentenceOutline, subjects: number): Splice[] {
  return withRole(sentence, 'action').map((clause) => replace(clause, conjugate(textOf(text, clause), subjects)));
}

export function subjectProposals(draft: TextDraft, sentence: SentenceOutline): ProposedEdit[] {
  const { text } = draft;
  const [subject, clauses] = [withRole(sentence, 'subject')[0]!, withRole(sentence, 'action')];
  if (!isOfClients(sentence)) return clauseProposals(draft, sentence, clauses[0]!);
  const [spare, crowd] = calledService(draft) ? [spareNames.caller, 'callers'] : [spareNames.client, 'workers'];
  const own = isNumber(subject.tokens[0]!) ? [] : subjectsOf(sentence).map((name) => spell(draft, name));
  const names = [...own, ...unusedIn(text, spare)];
  const lists = [1, 2, 3].map((count) => formatList(names.slice(0, count)));
  const proposals = [...lists, `5 ${crowd}`, `20 ${crowd}`].map((label) => ({
    label,
    group: 'Who',
    edits: withSubjects(draft, sentence, label),
    mayDrop: true,
  }));
  if (own.length < 2) return proposals;
  const [start, words] = [text.slice(sentence.from, subject.from), clauses.map((clause) => textOf(text, clause))];
  const hosts = withRole(sentence, 'service').filter(({ from }) => from > subject.from);
  const lines = [...own.map((name) => start + declaration(name, words)), ...hosts.map((host) => textOf(text, host))];
  return [
    ...proposals,
    { label: 'a line for each', group: 'Who', edits: [replace(sentence, lines.join(lineEndOf(text)))] },
  ];
}
