<!-- The verdict on a round: what became of the orders, and what our settings make of the same round. -->
<script lang="ts">
  import { counted, formatCount } from '../../../core/text/count.ts';
  import { type GameIncident, type GameSetting, movesAt } from '../../../lessons/extras/gateway/rules.ts';
  import { roundOf, type Tally, winsRound } from '../../../lessons/extras/gateway/tally.ts';
  import { ourDay } from './days.ts';

  const { tally, incident }: { tally: Tally; incident: GameIncident } = $props();
  const round = $derived(roundOf(tally, incident));
  const phrases: Record<GameSetting, (value: number) => string> = {
    line: (people) => `a line of ${people}`,
    atOnce: (calls) => `${calls} calls at once`,
    hangUpMs: (ms) => `a ${ms / 1000}\u00a0s timeout`,
    retries: () => 'retries',
  };
  const ourMoves = $derived(
    new Intl.ListFormat('en-GB').format(
      movesAt(incident, 'remedy').map(({ knob, value }) => phrases[knob as GameSetting](value)),
    ),
  );
</script>

<h1>You served {formatCount(round.served)} this round.</h1>
<p>
  {formatCount(round.lost)} gave up, and {formatCount(round.turnedAway)} were turned away.
  {#if round.chargedAgain > 0}<b>{formatCount(round.chargedAgain)} paid twice.</b>{/if}
  {#if round.wasted > 0}The model worked on <b>{counted(round.wasted, 'calls')}</b> that the shop had hung up on.{/if}
</p>
{#await ourDay() then day}
  {@const ours = roundOf(day, incident)}
  {@const isWon = winsRound(round, ours)}
  <p class="reply" data-mark={isWon ? 'holds' : 'waits'}>
    <strong>
      {isWon ? 'Well done.' : 'It can be done better.'} We served {formatCount(ours.served)} with {ourMoves}.
    </strong>
    {incident.remedy.text}
  </p>
{:catch error}
  <p role="alert">The comparison with our day failed: {error.message}.</p>
{/await}

<style>
  .reply {
    border-left: 3px solid var(--mark);
    padding-left: 14px;
    font: max(14px, 0.95em) / 1.35 var(--sans);
  }
  strong {
    display: block;
    color: var(--mark-ink);
  }
</style>
