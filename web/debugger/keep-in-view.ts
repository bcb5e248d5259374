/** Keeps a row and a little of its neighbours visible in its scrolling list, without scrolling the page. */
export function keepInView(row: HTMLElement, list = row.offsetParent): void {
  const { offsetTop: top, offsetHeight: height } = row;
  const margin = 48;
  if (list)
    list.scrollTop = Math.min(top - margin, Math.max(list.scrollTop, top + height + margin - list.clientHeight));
}
