import { escaped } from '../../text/escaped.ts';

export function eventItem(time: string, text: string): string {
  return `<li><time>${time}</time> ${escaped(text)}</li>`;
}

/** @param timeEm the room for an event's time. */
export function pageOf(title: string, body: string, timeEm = 4.5): string {
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escaped(title)}</title>
<style>
:root { color-scheme: light dark; --zootrope-ground: light-dark(#fbfaf6, #14161a); background: var(--zootrope-ground); color: light-dark(#1d1f23, #e9e6df) }
@media print { :root { color-scheme: light } }
body { max-width: 800px; margin: min(40px, 4vw) auto; padding: 0 16px; font: 17px/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
h1 { font-size: clamp(1.1em, 5vw, 1.6em); line-height: 1.2 }
h2 { font-size: 1.1em }
svg { width: 100%; height: auto }
.narrow { display: none }
@media (max-width: 560px) { .wide { display: none } .narrow { display: block } }
ol { padding: 0; list-style: none }
li { clear: left; padding-left: ${timeEm}em }
time { float: left; max-width: 7em; margin-left: -${timeEm}em; font-variant-numeric: tabular-nums }
</style>
<h1>${escaped(title)}</h1>
${body}
</html>
`;
}
