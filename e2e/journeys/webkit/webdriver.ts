/**
 * The few commands of https://www.w3.org/TR/webdriver2/ that our journeys need. Playwright drives only its own build of WebKit,
 * and Selenium's client no longer runs on Node 20.
 *
 * Limitation: there are no screenshots, because WebKitGTK 2.50 sometimes never answers that command.
 */
import { vi } from 'vitest';

/** The first visible element, also in a shadow root, that matches a selector and has these words in its label or text. */
type Target = [selector: string, words?: string];
type Point = { x: number; y: number };

export interface Session {
  open: (url: string) => Promise<void>;
  /** Runs a function in the page, so it can use only its arguments. */
  evaluate: <Args extends unknown[], Result>(
    script: (...args: Args) => Result,
    ...args: Args
  ) => Promise<Awaited<Result>>;
  click: (...target: Target) => Promise<void>;
  drag: (target: Target, rightPx: number) => Promise<void>;
  /** Types into whatever has the focus. */
  type: (text: string) => Promise<void>;
  pressWithControl: (key: string) => Promise<void>;
}

const controlKey = '\uE009';
const enterKey = '\uE006';

async function request<Value>(method: string, url: string, body?: object): Promise<Value> {
  const response = await fetch(url, { method, body: JSON.stringify(body) });
  const { value } = (await response.json()) as { value: Value };
  if (!response.ok) throw new Error(`${method} ${url}: ${JSON.stringify(value)}`);
  return value;
}

/** Runs in the page. @throws unless the target is enabled and at rest. */
async function centreOf(selector: string, words = ''): Promise<Point> {
  const shadows = [...document.querySelectorAll('*')].flatMap((host) => host.shadowRoot ?? []);
  const target = [document, ...shadows]
    .flatMap((root) => [...root.querySelectorAll(selector)])
    .find((found) => found.checkVisibility() && (found.ariaLabel ?? found.textContent).includes(words));
  if (!target || target.matches(':disabled, [aria-disabled=true]'))
    throw new Error(`no ${selector} “${words}” to press`);
  target.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  const before = target.getBoundingClientRect();
  for (let frame = 0; frame < 2; frame++) await new Promise(requestAnimationFrame);
  const { x, y, width, height } = target.getBoundingClientRect();
  if (Math.hypot(x - before.x, y - before.y) > 1) throw new Error(`${selector} “${words}” is moving`);
  return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
}

function keystrokes(text: string): object[] {
  return Array.from(text.replaceAll('\n', enterKey)).flatMap((value) => [
    { type: 'keyDown', value },
    { type: 'keyUp', value },
  ]);
}

export async function openSession(origin: string): Promise<Session> {
  const capabilities = { alwaysMatch: { timeouts: { script: 120_000 } } };
  const { sessionId } = await request<{ sessionId: string }>('POST', `${origin}/session`, { capabilities });
  const base = `${origin}/session/${sessionId}`;
  const evaluate: Session['evaluate'] = (script, ...args) =>
    request('POST', `${base}/execute/sync`, { script: `return (${String(script)})(...arguments)`, args });

  async function perform(type: 'pointer' | 'key', actions: object[]): Promise<void> {
    await request('POST', `${base}/actions`, { actions: [{ type, id: type, actions }] });
    await request('DELETE', `${base}/actions`);
  }

  async function press(target: Target, movesPx: number[]): Promise<void> {
    const { x, y } = await vi.waitFor(() => evaluate(centreOf, ...target), { timeout: 60_000, interval: 200 });
    const [start, ...moves] = [0, ...movesPx].map((px) => ({ type: 'pointerMove', x: Math.round(x + px), y }));
    await perform('pointer', [start!, { type: 'pointerDown', button: 0 }, ...moves, { type: 'pointerUp', button: 0 }]);
  }

  await request('POST', `${base}/window/rect`, { width: 1280, height: 860 });
  return {
    open: (url) => request('POST', `${base}/url`, { url }),
    evaluate,
    click: (...target) => press(target, []),
    drag: (target, rightPx) => press(target, [rightPx / 2, rightPx]),
    type: (text) => perform('key', keystrokes(text)),
    pressWithControl: (key) =>
      perform('key', [
        { type: 'keyDown', value: controlKey },
        ...keystrokes(key),
        { type: 'keyUp', value: controlKey },
      ]),
  };
}
