const scrollKey = 'zootrope:sidebar';

/** Scrolls the list of pages to where it was on the page before, and further if the current page would be out of view. */
export function keepSidebarInPlace(sidebar: HTMLElement): void {
  try {
    sidebar.scrollTop = Number(sessionStorage.getItem(scrollKey));
    addEventListener('pagehide', () => sessionStorage.setItem(scrollKey, String(sidebar.scrollTop)));
  } catch {
    // The browser blocks storage.
  }
  revealCurrent(sidebar);
  sidebar.addEventListener('toggle', () => revealCurrent(sidebar));
}

/** Unlike `scrollIntoView`, this moves neither the page nor the point from which Tab goes on. */
export function revealCurrent(list: HTMLElement): void {
  const item = list.querySelector('[aria-current]')?.getBoundingClientRect();
  const view = list.getBoundingClientRect();
  if (!item || (item.top >= view.top && item.bottom <= view.bottom)) return;
  list.scrollTop += item.top - view.top - Math.max(0, view.height - item.height) / 2;
}
