import { groupBy } from '../../../../collections/group-by.ts';
import type { Harm } from '../../../../analysis/check/harm.ts';
import type { StageBox } from '../../stage.ts';
import { operationOf } from '../../../../trace/fields.ts';
import { alertsOf, type BoxAlert } from './alerts.ts';
import { nameOfBox, type StageCast } from './cast.ts';
import { isStoreAnswer, type Episode, type Episodes } from './episodes.ts';
import { callTeller } from './tell-calls.ts';
import { electionTeller, faultTeller, tellCue } from './tell-faults.ts';
import { effectTeller, tellState } from './tell-machines.ts';
import { heldTransfers, tellLoss, withDelay } from './tell-network.ts';
import { replicaTeller } from './tell-replicas.ts';
import { postTeller } from './tell-posts.ts';
import { withProgram } from './tell-programs.ts';
import { expiryTeller, hangTeller, sessionTeller } from './tell-sessions.ts';
import { znodeTeller } from './tell-znodes.ts';
import { newStates, ranks, type Teller, type Telling, untold, type TellingRank } from './telling.ts';

/** An episode that may become a step. */
export interface StepCandidate {
  episode: Episode;
  told: Telling;
  /** The box to look at. */
  box: StageBox;
  /** Those that are true from this episode on. */
  harms: readonly Harm[];
}

export function candidatesOf(cast: StageCast, episodes: Episodes): StepCandidate[] {
  const tell = tellerOf(cast, episodes);
  const held = heldTransfers(cast, episodes);
  const [alerts, harmsIn] = [byEpisode(alertsOf(cast), episodes), byEpisode(cast.run.harms, episodes)];
  const hasProgram = cast.addressesOf('program').length > 0;
  const seen = new Set<string>();
  const candidates: StepCandidate[] = [];
  for (const episode of episodes.all) {
    let told = tell(episode) ?? untold;
    if (hasProgram) told = withProgram(cast, episode, told);
    if (episode.first.kind === 'end' || episode.steps[0]?.event.type === 'start-of-run') continue;
    if (held.size > 0) told = withDelay(cast, episode, told, held);
    const own = alerts.get(episode);
    if (own) told = withAlerts(cast, episode, told, own);
    const harms = harmsIn.get(episode) ?? [];
    for (const harm of harms) {
      const key = `${harm.kind} ${cast.boxOf(harm.victim)?.id}`;
      told = atLeast(withHarm(told, harm), seen.has(key) ? 'plain' : 'always');
      seen.add(key);
    }
    const box = cast.boxOf(told.focus) ?? (told.rank === 'always' || harms.length > 0 ? cast.boxes[0] : undefined);
    if (told !== untold && box) candidates.push({ episode, told, box, harms });
  }
  return candidates;
}

function byEpisode<T extends { seq: number }>(items: readonly T[], { bySeq }: Episodes): Map<Episode | undefined, T[]> {
  return groupBy(items, ({ seq }) => bySeq[seq]);
}

function atLeast(told: Telling, rank: TellingRank): Telling {
  return ranks.indexOf(told.rank) < ranks.indexOf(rank) ? { ...told, rank } : told;
}

/** Harm is a step even where nothing else is worth one. */
function withHarm(told: Telling, harm: Harm): Telling {
  return told === untold ? { ...told, text: harm.text, focus: harm.victim } : told;
}

function tellerOf(cast: StageCast, episodes: Episodes): Teller {
  const [faults, expiries] = [faultTeller(cast), expiryTeller(cast, episodes)];
  const [elections, sessions] = [electionTeller(cast), sessionTeller(cast, episodes)];
  const [znodes, calls] = [znodeTeller(cast, episodes), callTeller(cast)];
  const [effects, posts] = [effectTeller(cast), postTeller(cast)];
  const replicas = replicaTeller(cast);
  const hangs = hangTeller(cast, episodes);
  const hasZooKeeper = cast.boxes.some(({ kind }) => kind === 'zookeeper');
  return (episode) => {
    // These keep track of the run, so they see every episode.
    const fault = faults(episode);
    const call = calls(episode);
    const election = hasZooKeeper ? elections(episode) : undefined;
    const session = hasZooKeeper ? sessions(episode) : undefined;
    const znode = hasZooKeeper ? znodes(episode) : undefined;
    const outer =
      expiries(episode) ??
      hangs(episode) ??
      fault ??
      tellLoss(cast, episode) ??
      replicas(episode) ??
      tellCue(cast, episode);
    const ofZooKeeper = session ?? (znode === untold ? undefined : znode) ?? election;
    if (!outer && ofZooKeeper && call && call !== untold) return joined(cast, ofZooKeeper, call);
    const { received, sent } = episode;
    const isConsulted = (received !== undefined && isStoreAnswer(received)) || sent.some(isStoreAnswer);
    return (
      outer ??
      ofZooKeeper ??
      (isConsulted ? posts(episode) : call) ??
      znode ??
      effects(episode) ??
      posts(episode) ??
      tellState(cast, episode)
    );
  };
}

/** An answer or an error from ZooKeeper can also end a call. */
function joined({ run }: StageCast, first: Telling, second: Telling): Telling {
  if (first.rank === 'silent') return second;
  const text = `${first.text} ${run.capitalize(second.text)}`;
  return {
    ...first,
    text,
    deeds: [...first.deeds, ...second.deeds],
    transfers: [...first.transfers, ...second.transfers],
  };
}

/** Makes a step of an episode in which a card takes on a new belief. */
function withAlerts(cast: StageCast, episode: Episode, told: Telling, alerts: readonly BoxAlert[]): Telling {
  if (told !== untold) return atLeast(told, 'change');
  const { received, sent } = episode;
  // A belief that comes with a request, or with the answer to a write, is part of that step.
  const isWritten = received?.request !== undefined && operationOf(received.request.body) === 'setData';
  if (!alerts.some(({ status }) => status.isFalse) && (isWritten || (sent.length > 0 && !received))) return told;
  const text = alertText(cast, episode, alerts[0]!);
  return { text, focus: alerts[0]!.box.id, rank: 'change', deeds: [], transfers: received ? [received] : [] };
}

function alertText(cast: StageCast, episode: Episode, { box, status: { text, belief, isFalse } }: BoxAlert): string {
  const name = nameOfBox(cast.run, box);
  if (belief !== undefined) return `${name} believes “${belief}”${isFalse ? ', which isn’t true' : ''}.`;
  const state = isFalse ? undefined : newStates(cast, episode, box.id).at(-1);
  if (state) return `${name} ${state.word}.`;
  // Any other status says what the card does: `packs for Elm St`.
  const saves = episode.sent.some(({ body, from }) => body.type === 'heard' && cast.boxOf(from) === box);
  return `${name} ${saves ? 'sends a write, and ' : ''}${text}.`;
}
