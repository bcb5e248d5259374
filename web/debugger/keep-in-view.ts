/** Keeps a row and a little of its neighbours visible in its scrolling list, without scrolling the page. @param coveredTop the height of a sticky header. */
export function keepInView(row: HTMLElement, list = row.offsetParent, coveredTop = 0): void {
  const { offsetTop: top, offsetHeight: height } = row;
  const margin = 48;
  if (list)
    list.scrollTop = Math.min(
      top - Math.max(margin, coveredTop),
      Math.max(list.scrollTop, top + height + margin - list.clientHeight),
    );
}
