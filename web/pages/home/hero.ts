/** The running system at the top of the home page. It takes over from the picture that the build has drawn. */
import { describeStage } from '../../../core/frame/stage/describe.ts';
import { pictureOf } from '../../../core/frame/stage/picture.ts';
import { planStage, type StagePlan } from '../../../core/frame/stage/plan.ts';
import { instantAt } from '../../../core/frame/stage/track.ts';
import { frameClock } from '../../player/frame-clock.ts';
import { createPainter } from '../../stage/painter.ts';
import { openHero, replyTo, setBroken, skipToResult } from './hero-play.ts';

/** The page's button toggles `data-on` by itself, so a press counts even if it comes before this script. */
export async function startHero(hero: HTMLElement): Promise<void> {
  const part = (id: string) => hero.querySelector<HTMLElement>(`#${id}`)!;
  const [room, reply, toggle, pause] = [part('system'), part('reply'), part('break'), part('pause')];
  const svg = document.createElementNS('http://www.w3.org/2000/svg', 'svg');
  const paint = createPainter();
  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  await yieldToInput();
  const play = openHero();
  await yieldToInput();
  if (!hero.isConnected) return;
  let plan: StagePlan;
  let stopClock: (() => void) | undefined;
  let said = '';

  function draw(): void {
    paint(pictureOf(play.stage, plan, { atMs: play.nowMs, isStill: !stopClock }).shapes)(svg);
    const html = replyTo(play);
    if (html !== said || !stopClock) svg.ariaLabel = describeStage(play.stage, instantAt(play.nowMs)).join(' ');
    if (html !== said && html !== reply.innerHTML) reply.innerHTML = html;
    said = html;
  }

  function advance(byMs: number): void {
    setBroken(play, toggle.hasAttribute('data-on'));
    play.advance(byMs);
    draw();
  }

  function press(): void {
    setBroken(play, toggle.hasAttribute('data-on'));
    if (!stopClock) skipToResult(play);
    draw();
  }

  function setPaused(isPaused: boolean): void {
    stopClock?.();
    stopClock = isPaused ? undefined : frameClock(room, advance);
    pause.toggleAttribute('data-on', isPaused);
    draw();
  }

  function resize(): void {
    if (!room.isConnected) return;
    plan = planStage(play.stage, { width: room.clientWidth, height: room.clientHeight });
    draw();
  }

  svg.role = 'img';
  resize();
  await yieldToInput();
  room.replaceChildren(svg);
  setPaused(reducedMotion.matches);
  press();
  new ResizeObserver(resize).observe(room);
  toggle.addEventListener('click', press);
  pause.addEventListener('click', () => setPaused(stopClock !== undefined));
  part('step').addEventListener('click', () => advance(1000));
  reducedMotion.addEventListener('change', () => reducedMotion.matches && setPaused(true));
  pause.hidden = false;
}

/** Starting in one task would block a slow phone for a third of a second. */
async function yieldToInput(): Promise<void> {
  if ('scheduler' in window && 'yield' in scheduler) await scheduler.yield();
}
