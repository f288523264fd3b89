// @ts-check
// Runs on every page: registers the service worker, which makes the shop usable offline.

navigator.serviceWorker?.register('/sw.js').catch(() => {
  // Without a service worker, for example in a private window, the shop works normally.
});

// Back and a reload must load the basket, not send its code again.
if (location.pathname === '/cart/code') history.replaceState(null, '');
