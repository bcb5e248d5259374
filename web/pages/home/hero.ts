/** The running system at the top of the home page. It takes over from the picture that the build has drawn. */
import { flushSync, mount } from 'svelte';
import { Player } from '../../player/player.svelte.ts';
import { yieldToInput } from '../../site/yield-to-input.ts';
import type { HeroRun } from './hero-play.ts';
import HeroPause from './HeroPause.svelte';
import HeroStage from './HeroStage.svelte';

/** The page's button toggles `data-on` by itself, so a press counts even if it comes before this script. */
export async function startHero(hero: HTMLElement): Promise<void> {
  const part = (id: string) => hero.querySelector<HTMLElement>(`#${id}`)!;
  const toggle = part('break');
  const clock = part('clock');
  // Loading the simulator, starting the run and drawing it are each enough for one task on a phone.
  await yieldToInput();
  const { startRun } = await import('./hero-play.ts');
  const source = await startRun();
  await yieldToInput();
  const player = new Player<HeroRun>();
  await player.load(source);
  await yieldToInput();
  if (!hero.isConnected) return;

  function press(): void {
    player.act((run) => (toggle.hasAttribute('data-on') ? run.freezeHolder() : run.restart()));
    if (!player.isPlaying) player.act((run) => run.settle());
  }

  if (toggle.hasAttribute('data-on')) press();
  toggle.addEventListener('click', press);
  part('system').replaceChildren();
  part('system').removeAttribute('aria-busy');
  mount(HeroStage, { target: part('system'), props: { player, toggle, reply: part('reply') } });
  // No frame may pass between the two pictures.
  flushSync();
  await yieldToInput();
  mount(HeroPause, { target: clock, props: { player } });
}
