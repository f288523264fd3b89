// @ts-check
// Live updates for a page while it is visible. A browser allows only six connections to a shop, and hidden tabs would use them
// up.

const [FIRST_PAUSE_MS, LONGEST_PAUSE_MS] = [1_000, 60_000];

/**
 * Calls `onEvent` for each event with one of these names; the first event has the current state. Returns a function that stops the
 * updates.
 * @param {string} href
 * @param {string[]} names
 * @param {(event: MessageEvent) => void} onEvent
 * @param {(refused: boolean) => void} [lost] called when the connection fails
 */
export function follow(href, names, onEvent, lost) {
  let pause = FIRST_PAUSE_MS;
  /** @type {EventSource | undefined} */
  let source;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let timer;
  function stop() {
    source?.close();
    clearTimeout(timer);
  }
  function look() {
    stop();
    if (document.hidden) return;
    const stream = (source = new EventSource(href));
    stream.onopen = () => (pause = FIRST_PAUSE_MS);
    stream.onerror = () => {
      // A browser reconnects by itself, but not after a refusal.
      const refused = stream.readyState === EventSource.CLOSED;
      if (refused) timer = setTimeout(look, (pause = Math.min(2 * pause, LONGEST_PAUSE_MS)));
      lost?.(refused);
    };
    for (const name of names) stream.addEventListener(name, onEvent);
  }
  document.addEventListener('visibilitychange', look);
  look();
  return () => {
    document.removeEventListener('visibilitychange', look);
    stop();
  };
}
