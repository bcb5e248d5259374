/**
 * The script of a page with fences. It writes only to shadow roots, which React and Vue don't see when they hydrate, and it
 * watches the document for the figures that a router or a dev server brings later.
 */
import type { Element as Drawing } from '../../pictures/shapes/svg.ts';
import type { PackedSteps } from './packed-steps.ts';
import { make } from './make.ts';
import { addStepper, nodeOf, stepperStyles } from './stepper.ts';

/** What each figure was last unpacked from. The scripts of all releases use this name, so only the first on a page runs. */
const shared = globalThis as { zootropeSteps?: WeakMap<Element, string> };

const styles = `${stepperStyles}
:host{direction:ltr}
.ways{display:flex;flex-wrap:wrap;align-items:center;gap:0 8px;margin-top:8px;font-size:max(14px,.875em)}
button{font:inherit;color:inherit;background:none;border:1px solid #888;border-radius:6px;min-width:72px;min-height:40px;cursor:pointer}
button[aria-disabled=true]{opacity:.45;cursor:default}
p{text-align:start;overflow-wrap:anywhere;font-size:max(14px,.875em);line-height:1.45;border-inline-start:2px solid #8888;padding-inline-start:10px}
@media screen{.tall{padding:0 8px;background:var(--zootrope-ground,Canvas);color:CanvasText}}
::slotted(p){display:none!important}
::slotted(svg){margin:0!important}
@media print{:host{color-scheme:light}.ways{display:none}}`;

function addControls(host: HTMLElement, { nodes, steps, initial }: PackedSteps): void {
  function unpack(index: number): Drawing['children'][number] {
    const node = nodes[index]!;
    if (typeof node === 'string') return { type: 'text', value: node };
    return { type: 'element', tagName: node[0], properties: node[1], children: node[2].map(unpack) };
  }
  function stepAt(at: number) {
    const step = steps[at]!;
    return { ...step, picture: at === initial ? [make('slot', {})] : step.drawings.map(unpack).map(nodeOf) };
  }
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' });
  root.adoptedStyleSheets = [new CSSStyleSheet()];
  root.adoptedStyleSheets[0]!.replaceSync(styles);
  root.replaceChildren();
  // On a page of its own, a figure takes keys without having the focus, and its buttons are on the first screen.
  const ownPage = host.closest('[data-zootrope-page]') && { keyTarget: document, headroom: host.offsetTop };
  addStepper(root, { count: steps.length, initial, stepAt, ...ownPage });
}

async function enhance(host: HTMLElement, seen: WeakMap<Element, string>): Promise<void> {
  const packed = host.dataset['zootrope']!;
  if (seen.get(host) === packed) return;
  seen.set(host, packed);
  const bytes = Uint8Array.from(atob(packed), (sign) => sign.charCodeAt(0));
  const json = new Response(bytes).body!.pipeThrough(new DecompressionStream('deflate'));
  const figure = (await new Response(json).json()) as PackedSteps;
  if (seen.get(host) === packed) addControls(host, figure);
}

// Site generators also run this on the server.
if ('document' in globalThis && 'DecompressionStream' in globalThis && !shared.zootropeSteps) {
  const seen = (shared.zootropeSteps = new WeakMap());
  const scan = () =>
    document.querySelectorAll<HTMLElement>('div[data-zootrope]').forEach((host) => void enhance(host, seen));
  new MutationObserver(scan).observe(document, { subtree: true, childList: true, attributeFilter: ['data-zootrope'] });
  scan();
}
