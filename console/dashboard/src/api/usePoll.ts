import { useEffect, useRef, useState } from 'react';
import type { ApiError } from './error';
import { Poller } from './poller';
import { onRunChanges } from './runChanges';
import type { RunChanges } from './runFeed';
import { createStore } from './store';

/** The newest value of a request. After a failure, `data` keeps the last good value and `error` is set. */
export interface Polled<T> {
  data: T | undefined;
  error: ApiError | undefined;
  /** True until the first answer for the present key. */
  loading: boolean;
  /** When `data` arrived, by the browser's clock. */
  receivedAt?: number;
}

export interface PollOptions<T> {
  /** The pause between requests. The default is 2,000, or 1,000 with `follows`. */
  everyMillis?: number;
  /** Polling stops when this returns true, until an action or a change. With `follows`, it is true by default. */
  until?: (value: T) => boolean;
  /** With false, nothing is requested. */
  enabled?: boolean;
  /** Keeps the data of the previous key on screen until the new data arrives. */
  keepPrevious?: boolean;
  /** Replaces polling: loads when this says that the changes of runs concern the value, or when `all` is set. */
  follows?: (changes: RunChanges, value: T | undefined) => boolean;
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
  const [state, setState] = useState<{ key?: string; data?: T; error?: ApiError; receivedAt?: number }>({});
  const latest = useRef({ load, options });
  useEffect(() => {
    latest.current = { load, options };
  });
  const enabled = options.enabled ?? true;
  const followsRuns = options.follows !== undefined;

  useEffect(() => {
    if (!enabled) return;
    const everyMillis = () => latest.current.options.everyMillis ?? (followsRuns ? 1000 : 2000);
    const poller = new Poller<T>({
      load: (signal) => latest.current.load(signal),
      pauseMillis: (value) => ((latest.current.options.until?.(value) ?? followsRuns) ? undefined : everyMillis()),
      retries: ({ status }) => !followsRuns || status !== 404,
      isHidden: () => document.hidden,
      onValue: (data) => setState({ key, data, receivedAt: Date.now() }),
      onError: (error) => setState((old) => ({ ...(old.key === key && old), key, error })),
    });
    const resume = () => poller.resume();
    const unsubscribe = refreshes.subscribe(() => poller.refresh());
    const follow = (changes: RunChanges) =>
      poller.refreshIf((value) => changes.all || !!latest.current.options.follows?.(changes, value), everyMillis());
    const unfollow = followsRuns ? onRunChanges(follow) : undefined;
    document.addEventListener('visibilitychange', resume);
    poller.refresh();
    return () => {
      poller.stop();
      unsubscribe();
      unfollow?.();
      document.removeEventListener('visibilitychange', resume);
    };
  }, [key, enabled, followsRuns]);

  const { data, error, receivedAt } = state;
  if (enabled && state.key === key) return { data, error, loading: false, receivedAt };
  return { data: enabled && options.keepPrevious ? data : undefined, error: undefined, loading: enabled, receivedAt };
}
