/** The controls of a tall figure stick to the window. Two margins that cancel out keep them off the top of the drawing. */
const styles = `
.bar{display:flex;align-items:center;gap:8px;margin-top:8px;font-size:max(14px,.875em)}
button{font:inherit;color:inherit;background:none;border:1px solid #888;border-radius:6px;min-width:72px;min-height:40px;cursor:pointer}
button[aria-disabled=true]{opacity:.45;cursor:default}
span{margin-inline-start:8px;font-variant-numeric:tabular-nums}
p{text-align:start;margin:8px 0;min-height:2lh;overflow-wrap:anywhere}
div:has(+.tall){margin-bottom:-160px}
.tall{position:sticky;bottom:0;margin-top:160px;padding:0 8px;display:flow-root;background:var(--zootrope-ground,Canvas);color:CanvasText}
.tall p{min-height:3lh}
::slotted(p){display:none!important}
::slotted(svg){margin:0!important}
@media print{.bar{display:none}}`;

const controls = `<slot></slot><div></div>
<div><div class="bar" role="group" aria-label="Steps"><button type="button">Back</button><button type="button">Next</button><span></span></div>
<p aria-live="polite"></p></div>`;

/**
 * Adds Back and Next to what steps.ts has packed. It is source text, because each plugin hands it to another bundler or page.
 * It writes only to shadow roots, which React and Vue don't see when they hydrate, and it watches the document for the figures
 * that a router or a dev server brings later. It creates nothing but shapes, whoever wrote the attribute.
 * On a page of its own, a figure takes keys without having the focus.
 */
export const stepperScript = `;(() => {
  if (typeof document === 'undefined' || !globalThis.DecompressionStream || globalThis.zootropeSteps) return;
  const seen = (globalThis.zootropeSteps = new WeakMap());
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(${JSON.stringify(styles)});

  function draw(nodes, index) {
    if (typeof nodes[index] === 'string') return nodes[index];
    const [tag, properties, children] = nodes[index];
    if (!/^(svg|g|rect|path|text|title|desc)$/.test(tag)) return '';
    const shape = document.createElementNS('http://www.w3.org/2000/svg', tag);
    for (const [name, value] of Object.entries(properties)) {
      if (name === 'style') shape.style.cssText = value;
      else if (!/^on/i.test(name)) shape.setAttribute(name, value);
    }
    shape.append(...children.map((child) => draw(nodes, child)));
    return shape;
  }

  function revealCurrent(picture, footer) {
    const marks = Array.from(picture.querySelectorAll('[data-current]'));
    const mark = marks.find((shape) => shape.ownerSVGElement.getBoundingClientRect().width > 0);
    if (!mark) return;
    mark.style.scrollMarginBlock = '160px ' + (footer.offsetHeight + 80) + 'px';
    mark.scrollIntoView({ block: 'nearest' });
  }

  function addControls(host, { nodes, steps, initial }) {
    const root = host.shadowRoot || host.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [sheet];
    root.innerHTML = ${JSON.stringify(controls)};
    const [slot, picture, footer] = Array.from(root.children);
    const [bar, sentence] = Array.from(footer.children);
    const isPage = host.closest('[data-zootrope-page]');
    footer.classList.toggle('tall', host.offsetHeight + (isPage ? host.offsetTop : 0) > innerHeight * 0.9);
    const [back, next, position] = Array.from(bar.children);
    let at;
    const show = (to) => {
      if (!steps[to]) return;
      at = to;
      slot.style.display = at === initial ? '' : 'none';
      picture.replaceChildren(...steps[at].drawings.map((index) => draw(nodes, index)));
      sentence.textContent = steps[at].text;
      position.textContent = steps[at].position;
      back.setAttribute('aria-disabled', at === 0);
    };
    const go = (to) => {
      show(to);
      if (footer.classList.contains('tall')) revealCurrent(picture, footer);
    };
    back.onclick = () => go(at - 1);
    next.onclick = () => go((at + 1) % steps.length);
    (isPage ? document : bar).onkeydown = (event) => {
      const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: steps.length - 1 }[event.key];
      if (to === undefined || event.altKey || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      event.stopPropagation();
      go(to);
    };
    show(initial);
  }

  async function enhance(host) {
    const packed = host.dataset.zootrope;
    if (seen.get(host) === packed) return;
    seen.set(host, packed);
    const bytes = Uint8Array.from(atob(packed), (sign) => sign.charCodeAt(0));
    const figure = await new Response(new Response(bytes).body.pipeThrough(new DecompressionStream('deflate'))).json();
    if (seen.get(host) === packed) addControls(host, figure);
  }

  const scan = () => document.querySelectorAll('div[data-zootrope]').forEach(enhance);
  new MutationObserver(scan).observe(document, { subtree: true, childList: true, attributeFilter: ['data-zootrope'] });
  scan();
})();`.replace(/\n\s*/g, '');

/** In this form the script needs no file and no base path, and no dialect of Markdown can misread it. */
export const stepperUrl = `data:text/javascript;base64,${btoa(stepperScript)}`;
