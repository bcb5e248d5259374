/** Ends the current task, so that the page can respond. Unlike a timer, a message isn't delayed in a background tab. */
export function yieldToInput(): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.addEventListener('message', () => resolve());
    port1.start();
    port2.postMessage(undefined);
  });
}
