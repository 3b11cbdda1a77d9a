import { useEffect, useRef, useState } from 'react';
import type { ApiError } from './error';
import { Poller } from './poller';
import { onRunEvents } from './runEvents';
import { createStore } from './store';

/** The newest value of a request. After a failure, `data` keeps the last good value and `error` is set. */
export interface Polled<T> {
  data: T | undefined;
  error: ApiError | undefined;
  /** True until the first answer for the present key. */
  loading: boolean;
}

export interface PollOptions<T> {
  /** The pause between requests. The default is 2,000. */
  everyMillis?: number;
  /** Polling stops when this returns true, until an action or the feed reports a change. */
  until?: (value: T) => boolean;
  /** With false, nothing is requested. */
  enabled?: boolean;
  /** Keeps the data of the previous key on screen until the new data arrives. */
  keepPrevious?: boolean;
  /** Also loads when the feed of run events reports a change. */
  followsRuns?: boolean;
}

const refreshes = createStore(0);

/** Makes every poll on the page load now. `ActionButton` calls it after each action. */
export function refreshAll(): void {
  refreshes.set(refreshes.get() + 1);
}

/** Calls `load` repeatedly, and starts again when `key` changes. For a single GET request, `useGet` is shorter. */
export function usePoll<T>(
  key: string,
  load: (signal: AbortSignal) => Promise<T>,
  options: PollOptions<T> = {},
): Polled<T> {
  const [state, setState] = useState<{ key?: string; data?: T; error?: ApiError }>({});
  const latest = useRef({ load, options });
  useEffect(() => {
    latest.current = { load, options };
  });
  const enabled = options.enabled ?? true;
  const { followsRuns } = options;

  useEffect(() => {
    if (!enabled) return;
    const poller = new Poller<T>({
      load: (signal) => latest.current.load(signal),
      pauseMillis: (value) =>
        latest.current.options.until?.(value) ? undefined : (latest.current.options.everyMillis ?? 2000),
      isHidden: () => document.hidden,
      onValue: (data) => setState({ key, data }),
      onError: (error) => setState((old) => ({ key, error, data: old.key === key ? old.data : undefined })),
    });
    const resume = () => poller.resume();
    const unsubscribe = refreshes.subscribe(() => poller.refresh());
    const unfollow = followsRuns ? onRunEvents(() => poller.refresh()) : undefined;
    document.addEventListener('visibilitychange', resume);
    poller.refresh();
    return () => {
      poller.stop();
      unsubscribe();
      unfollow?.();
      document.removeEventListener('visibilitychange', resume);
    };
  }, [key, enabled, followsRuns]);

  if (enabled && state.key === key) return { data: state.data, error: state.error, loading: false };
  return { data: enabled && options.keepPrevious ? state.data : undefined, error: undefined, loading: enabled };
}
