/** Keeps a row and a little of its neighbours visible in its scrolling list, without scrolling the page. */
export function keepInView({ offsetTop: top, offsetHeight: height, offsetParent: list }: HTMLElement): void {
  const margin = 48;
  if (list)
    list.scrollTop = Math.min(top - margin, Math.max(list.scrollTop, top + height + margin - list.clientHeight));
}
