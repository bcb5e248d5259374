import type { Locator } from 'playwright/test';

/** Whether a picture changes within ten frames. */
export function isMoving(picture: Locator): Promise<boolean> {
  return picture.evaluate(async (element) => {
    const before = element.innerHTML;
    for (let frame = 0; frame < 10; frame++) await new Promise(requestAnimationFrame);
    return element.innerHTML !== before;
  });
}
