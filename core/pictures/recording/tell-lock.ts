/** What there is to tell about the lock: what each process does and believes, and what the server does. */
import { type GateWords, stranger, tellExcess } from '../../analysis/check/gate-story.ts';
import { culpritsOf, type Excess } from '../../analysis/facts/gate/account.ts';
import type { RecordingFacts } from '../../analysis/facts/recording.ts';
import type { ZnodePeriod } from '../../analysis/facts/recording/lock.ts';
import { covers, finishOf, startOf } from '../../analysis/facts/recording/periods.ts';
import type { BeliefPeriod, RecordedProcess } from '../../analysis/facts/recording/process.ts';
import { formatList } from '../../text/sentence.ts';
import { textOf } from '../../trace/fields.ts';
import type { Happening } from './happening.ts';
import { contenderName, lockWordsOf, partyIds } from './wording.ts';

/** A process that learns of its turn sooner than this has only waited for a notification. */
const promptMs = 500;

const toServer = (label: string): NonNullable<Happening['message']> => ({
  party: partyIds.zookeeper,
  label,
  isReply: false,
});

/** @param faults what has befallen the processes, in order. These are the causes of expiries. */
export function tellLock(facts: RecordingFacts, faults: readonly Happening[]): Happening[] {
  const words = lockWordsOf(facts);
  const expiries = tellExpiries(facts, faults, words);
  const losses = [...expiries, ...facts.znodes.flatMap((znode) => tellDeletion(facts, znode, words))];
  const beliefs = facts.processes.flatMap((process) =>
    process.beliefs.flatMap((belief) => tellBelief(facts, process, belief, words)),
  );
  const told = [...losses, ...beliefs, ...facts.holdings.flatMap((turn) => tellTurn(facts, turn, words))];
  linkTurns(
    told.sort((a, b) => a.seq - b.seq),
    new Set(losses),
  );
  return [...told, ...facts.account.excesses.map((excess) => excessHappening(facts, excess, told, words))];
}

/** A process that has waited gets its turn because another has let go or lost its znode. */
function linkTurns(told: readonly Happening[], losses: ReadonlySet<Happening>): void {
  const latest = new Map<string, Happening>();
  let freed: Happening | undefined;
  for (const happening of told) {
    const { who, tally } = happening;
    const own = latest.get(who);
    const isHandedOn = tally === 'takes' && own?.tally === 'waits' && freed !== undefined && freed.seq > own.seq;
    if (!losses.has(happening) && tally !== 'asks') happening.cause = isHandedOn ? freed : own;
    if (tally === 'releases' || losses.has(happening)) freed = happening;
    latest.set(who, happening);
  }
}

function tellExpiries(facts: RecordingFacts, faults: readonly Happening[], words: GateWords): Happening[] {
  return facts.expiries.map(({ atMs, seq, who }): Happening => {
    const znode = facts.znodes.find((own) => own.who === who && own.why === 'expired' && own.toSeq > seq);
    const isHolder = facts.holdings.some((turn) => turn.path === znode?.path && covers(turn, seq));
    const loss = znode
      ? ` and deletes its znode${isHolder ? `, so ${who ?? 'that client'} no longer ${words.holds}` : ''}`
      : '';
    const isUnaware = facts.account.falseBeliefs.some(({ key }) => key === znode?.path);
    const unaware = isUnaware ? ` ${who} doesn’t know that.` : '';
    const process = facts.processes.find(({ name }) => name === who);
    const faultSeq = [...(process?.freezes ?? []), ...(process?.absences ?? [])].find((own) =>
      covers(own, seq),
    )?.fromSeq;
    return {
      // The picture at this step should show the znode gone.
      ...(znode?.toMs === atMs ? finishOf(znode) : { atMs, seq }),
      who: who ?? partyIds.zookeeper,
      text: `ZooKeeper expires ${who ?? stranger}’s session${loss}.${unaware}`,
      label: 'session expires',
      weight: 'fault',
      cause: faults.find((fault) => fault.seq === faultSeq),
    };
  });
}

/** Tells a deletion that neither its owner's own steps nor an expiry tell. */
function tellDeletion(facts: RecordingFacts, znode: ZnodePeriod, words: GateWords): Happening[] {
  const { who, why, path, toSeq, isTornTo } = znode;
  const isUnaware = facts.account.falseBeliefs.some(({ key }) => key === path);
  if (toSeq === Infinity || isTornTo || why === 'expired') return [];
  if (who !== undefined && !isUnaware && (why === 'released' || why === 'closed')) return [];
  const label = `${contenderName(path)} is deleted`;
  const base = { ...finishOf(znode), who: who ?? partyIds.zookeeper, label };
  if (who === undefined) return [{ ...base, text: `The znode of ${stranger} leaves the line.`, tally: 'waits' }];
  const reason = why === 'closed' ? ', because its session was closed' : ', and the recording doesn’t show why';
  const unaware = isUnaware ? ` ${who} still believes that it ${words.holds}.` : '';
  return [{ ...base, text: `${who}’s znode is deleted${reason}.${unaware}`, weight: isUnaware ? 'risk' : 'change' }];
}

/** Tells a turn that its owner doesn't take up at once. */
function tellTurn({ processes, end }: RecordingFacts, turn: ZnodePeriod, { it }: GateWords): Happening[] {
  const { who, path, fromMs, toMs, isTornFrom } = turn;
  const process = processes.find(({ name }) => name === who);
  const learnedMs = process?.beliefs.find(({ znode, state }) => znode === path && state === 'holding')?.fromMs;
  if (isTornFrom || (process && Math.min(learnedMs ?? Infinity, toMs, end.atMs) - fromMs < promptMs)) return [];
  const text = `On the server, ${it} passes to ${who ?? `${stranger}, which isn’t recorded`}.`;
  const label = `${who ?? stranger} is first`;
  return [
    { ...startOf(turn), who: partyIds.zookeeper, text, label, ...(who ? { weight: 'change' } : { tally: 'waits' }) },
  ];
}

function tellBelief(
  facts: RecordingFacts,
  process: RecordedProcess,
  belief: BeliefPeriod,
  words: GateWords,
): Happening[] {
  const { state, entry, isTornFrom } = belief;
  if (!entry || isTornFrom) return [];
  const who = process.name;
  const told = (label: string, more: Partial<Happening>, rest = ''): Happening[] => [
    { ...startOf(belief), who, text: `${who} ${label}${rest}.`, label, ...more },
  ];
  switch (state) {
    case 'asking':
      return told(`asks for ${words.it}`, { tally: 'asks', message: toServer('join the line') });
    case 'waiting': {
      if (!belief.isBehind) return [];
      const turns = facts.holdings.filter((turn) => covers(turn, belief.fromSeq) && turn.who !== who);
      const holders = [...new Set(turns.map((turn) => turn.who ?? stranger))];
      const others = `, while ${holders.length > 1 ? 'each of ' : ''}${formatList(holders)} ${words.holds}`;
      return told('waits in line', { tally: 'waits' }, holders.length > 0 ? others : '');
    }
    case 'holding':
      if (entry.from?.startsWith('doubtful')) return told(`finds that it still ${words.holds}`, { weight: 'change' });
      return told(words.takes, { tally: 'takes', message: { ...toServer('your turn'), isReply: true } });
    case 'doubting':
      return told(`can no longer be sure that it ${words.holds}`, { weight: 'change' });
    case 'releasing':
      if (entry.from?.startsWith('held'))
        return told(words.releases, { tally: 'releases', message: toServer('release') });
      if (entry.from?.startsWith('doubtful'))
        return told(`gives ${words.it} up`, { tally: 'releases', message: toServer('release') });
      return told('gives up its place in the line', { tally: 'releases', message: toServer('leave the line') });
    case 'lost':
      return told(`learns that it has lost ${words.it}`, { weight: 'change' });
    case 'leaving':
    case 'failed': {
      const why =
        textOf(
          entry.effects.find(({ type }) => type === 'failed'),
          'why',
        ) ?? '';
      return told(`stops waiting for ${words.it}`, { weight: 'change' }, failureReasons[why] ?? '');
    }
  }
}

const failureReasons: Readonly<Record<string, string>> = {
  expired: ', because its session has ended',
  deadline: ', because its deadline has passed',
};

function excessHappening(
  { account }: RecordingFacts,
  excess: Excess,
  told: readonly Happening[],
  { it }: GateWords,
): Happening {
  const [culprit] = culpritsOf(account, excess);
  return {
    ...startOf(excess),
    who: (culprit ?? excess.beliefs.at(-1)!).who,
    text: tellExcess(account, excess, true),
    label: culprit ? `still claims ${it}` : `${formatList(excess.beliefs.map(({ who }) => who))} claim ${it}`,
    weight: 'risk',
    cause: told.find(({ seq }) => seq === excess.fromSeq),
  };
}
