import { api, body } from './client';
import { followFeed } from './runFeed';

const WAIT_MILLIS = 10_000;

const listeners = new Set<() => void>();
let stop: (() => void) | undefined;

/** Calls the listener when a run changes, and after a reconnect. All listeners share one long poll. */
export function onRunEvents(listener: () => void): () => void {
  listeners.add(listener);
  stop ??= follow();
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    stop?.();
    stop = undefined;
  };
}

function follow(): () => void {
  const onChange = () => [...listeners].forEach((listener) => listener());
  const poller = followFeed({
    read: (after, signal) =>
      body(api.GET('/api/v1/run-events', { params: { query: { after, waitMillis: WAIT_MILLIS } }, signal })),
    isHidden: () => document.hidden,
    onChange,
  });
  const resume = () => poller.resume();
  document.addEventListener('visibilitychange', resume);
  // The user may come from a terminal. A registration, and the end of a workflow's embedded program, have no events.
  window.addEventListener('focus', onChange);
  return () => {
    poller.stop();
    document.removeEventListener('visibilitychange', resume);
    window.removeEventListener('focus', onChange);
  };
}
