<!-- A primer: one beat at a time, with its words beside a running system. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { findBeat, idsOfBeat } from '../../../lessons/kit/story/beat-ids.ts';
  import type { Primer } from '../../../lessons/kit/source/open/primer.ts';
  import Goal from '../../player/Goal.svelte';
  import { stepByKey } from '../../player/keys.ts';
  import LiveFigure from '../../player/LiveFigure.svelte';
  import { Player } from '../../player/player.svelte.ts';
  import type { PrimerData } from '../../../lessons/kit/source/open/poster-beat.ts';
  import Transport from '../../player/Transport.svelte';
  import { markSeen } from '../../storage/storage.ts';
  import { nextInCourse } from '../course/current-course.ts';
  import Header from '../story/Header.svelte';
  import { admitLateFonts } from '../story/late-fonts.ts';
  import { directionOf } from '../story/navigation.svelte.ts';
  import Progress from '../story/Progress.svelte';
  import Prose from '../../player/Prose.svelte';
  import BeatCode from '../../player/BeatCode.svelte';
  import LessonLinks from '../story/LessonLinks.svelte';

  interface Props {
    data: PrimerData;
    load: () => Promise<Primer>;
    /** The URL's fragment: a beat's id, and optionally a play. */
    hash?: string;
  }
  const props: Props = $props();
  const { data, load, hash = '' } = untrack(() => props);
  const { beats, next } = data;
  const onward = next
    ? { href: `./${next.id}.html`, text: `Next: ${next.title}` }
    : { href: './', text: 'All lessons' };
  const ids = beats.map(({ id }) => id);
  let player = $state.raw(playerAt(hash, hash !== ''));
  const { beat } = $derived(player);
  const at = $derived(beats.indexOf(beat));
  const isLast = $derived(at === beats.length - 1);
  let explore = $derived(`explore.html#/${data.id}/${beat.id}`);
  let heading: HTMLElement;
  let sheet: HTMLDialogElement;

  function playerAt(hash: string, isAtRest: boolean): Player {
    const [id = '', query] = hash.slice(1).split('?', 2);
    const named = findBeat(beats, id);
    const opened = new Player(named ?? beats[0]!, load, { query: named && query, isAtRest });
    if (id && !named) opened.problem = 'This primer has no such part, so it starts from the beginning.';
    return opened;
  }

  async function show(hash: string, isAtRest: boolean): Promise<void> {
    sheet.close();
    player = playerAt(hash, isAtRest);
    admitLateFonts();
    await tick();
    if (!document.activeElement?.closest('nav')) heading.focus();
  }

  function go(by: 1 | -1): void {
    const id = ids[at + by];
    if (id === undefined) return by > 0 ? sheet.showModal() : undefined;
    keepPlay();
    history.pushState(null, '', `#${id}`);
    void show(location.hash, by < 0);
  }

  /** Puts the play into the address, so that a reload or the back button returns to it. */
  function keepPlay(): void {
    const { links, status, problem } = player;
    if (!links || problem) return;
    ({ explore } = links);
    if (status.isTouched) history.replaceState(null, '', links.hash);
    else if (location.hash.includes('do=')) history.replaceState(null, '', `#${beat.id}`);
  }

  // Browsers limit how often the address may change, so this waits for a drag to end.
  $effect(() => {
    void [player.status, player.clock !== 'running' && player.frame];
    const timer = setTimeout(keepPlay, 400);
    return () => clearTimeout(timer);
  });
  $effect(() => markSeen(data.id, beats.map(idsOfBeat), at));

  function onkeydown(event: KeyboardEvent): void {
    const { key, target } = event;
    if (event.ctrlKey || event.metaKey || event.altKey || !(target instanceof Element)) return;
    if (target.closest('dialog')) return key === 'PageUp' ? sheet.close() : undefined;
    const direction = key.startsWith('Page') || target.closest('nav') ? directionOf(key) : undefined;
    if (key === 'PageDown' && !player.isDone && (player.frame || !player.problem)) player.showMe();
    else if (direction) go(direction === 'on' ? 1 : -1);
    else if (key === ' ' && !target.closest('button, a')) player.togglePause();
    else if (player.isAsking && beat.ask!.answers[Number(key) - 1]) player.predict(Number(key) - 1);
    else return stepByKey(player, event);
    event.preventDefault();
  }
</script>

<svelte:window {onkeydown} onpopstate={() => show(location.hash, true)} />

<div class="primer">
  <div class="top" onpointerdowncapture={keepPlay} onfocusin={keepPlay}>
    <Header title={data.title} explore="./{explore}" />
  </div>
  <Progress numbers={ids} {at} played={1} />
  <main>
    <div class="words stack">
      <div class="code stack">
        {#if beat.code.length > 0}<BeatCode lines={beat.code} pointers={player.status.pointers} canCopy={false} />{/if}
      </div>
      <div class="title row">
        <h2 tabindex="-1" aria-describedby="say" bind:this={heading}>{beat.heading}</h2>
        {#if beat.code.length > 0}
          <button type="button" class="quiet link compact" onclick={() => sheet.showModal()}>Code</button>
        {/if}
      </div>
      <p class="say" id="say"><Prose html={beat.html} /></p>
      <Goal {player} />
    </div>
    <div class="figure">
      {#key player}<LiveFigure {player} hasTransport={false} startsPlain={at === 0} />{/key}
    </div>
    <div class="turn row">
      <button type="button" class="strong" class:modest={!player.isDone} onclick={() => go(1)}>
        {isLast ? 'Finish' : 'Go on'}
      </button>
      {#if at > 0}<button type="button" class="quiet" onclick={() => go(-1)}>Back</button>{/if}
    </div>
    <div class="clock"><Transport {player} site="./" /></div>
  </main>
  <dialog class:ending={isLast} aria-labelledby="sheet" closedby="any" bind:this={sheet}>
    <form method="dialog" class="title row">
      <h2 id="sheet">{isLast ? 'Take it with you.' : 'The code'}</h2>
      <button class="quiet link">Close</button>
    </form>
    <BeatCode lines={beat.snippet?.split('\n').map((text) => ({ text, isNew: false })) ?? beat.code} canCopy={isLast} />
    {#if isLast}
      {@const { href, text } = nextInCourse(data.id) ?? onward}
      <div class="stack">
        {#if beat.moral}<p class="moral"><Prose html={beat.moral} /></p>{/if}
        <h3>Now see how it fails</h3>
        <LessonLinks lessons={beat.lessons} />
        <a class="strong" {href}>{text}</a>
      </div>
    {/if}
  </dialog>
</div>
