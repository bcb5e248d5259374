/** The running system at the top of the home page. It takes over from the picture that the build has drawn. */
import { flushSync, mount } from 'svelte';
import { handlePlayerKey } from '../../player/keys.ts';
import { Player } from '../../player/player.svelte.ts';
import Transport from '../../player/Transport.svelte';
import { HeroRun, openHero } from './hero-play.ts';
import HeroStage from './HeroStage.svelte';

/** The page's button toggles `data-on` by itself, so a press counts even if it comes before this script. */
export async function startHero(hero: HTMLElement): Promise<void> {
  const part = (id: string) => hero.querySelector<HTMLElement>(`#${id}`)!;
  const toggle = part('break');
  const player = new Player<HeroRun>();
  await yieldToInput();
  await player.load(new HeroRun(openHero()));
  await yieldToInput();
  if (!hero.isConnected) return;

  function press(): void {
    player.act((run) => run.setBroken(toggle.hasAttribute('data-on')));
    if (!player.isPlaying) player.act((run) => run.settle());
  }

  press();
  toggle.addEventListener('click', press);
  part('system').replaceChildren();
  mount(HeroStage, { target: part('system'), props: { player, toggle, reply: part('reply') } });
  mount(Transport, { target: part('clock'), props: { player, isBare: true } });
  part('clock').addEventListener('keydown', (event) => handlePlayerKey(event, player));
  // No frame may pass between the two pictures.
  flushSync();
}

/** Starting in one task would block a slow phone for a third of a second. */
async function yieldToInput(): Promise<void> {
  if ('scheduler' in window && 'yield' in scheduler) await scheduler.yield();
}
