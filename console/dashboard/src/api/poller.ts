import { toApiError, type ApiError } from './error';

export interface PollerSetup<T> {
  load: (signal: AbortSignal) => Promise<T>;
  /** Returns the pause after a value, or undefined if the value no longer changes. */
  pauseMillis: (value: T) => number | undefined;
  /** Whether a failed request is repeated. By default it is. */
  retries?: (error: ApiError) => boolean;
  isHidden: () => boolean;
  onValue: (value: T) => void;
  onError: (error: ApiError) => void;
}

const REQUEST_LIMIT_MILLIS = 20_000;
const LONGEST_RETRY_MILLIS = 5_000;

/** The pause after a number of failures in a row. */
export function retryMillis(failures: number): number {
  return Math.min(500 * 2 ** failures, LONGEST_RETRY_MILLIS);
}

/** Repeats a request. It never has two requests open, retries after failures, and pauses while the tab is hidden. */
export class Poller<T> {
  private readonly stopped = new AbortController();
  private timer: ReturnType<typeof setTimeout> | undefined;
  private loading = false;
  private repeatAtOnce = false;
  private paused = false;
  private failures = 0;
  private value: T | undefined;
  private answeredAt = 0;
  /** The calls of `refreshIf` that wait for the answer to the open request. */
  private postponed: (() => void)[] = [];

  constructor(private readonly setup: PollerSetup<T>) {}

  /** Loads now, or as soon as the open request has ended. */
  refresh(): void {
    if (this.loading) this.repeatAtOnce = true;
    else if (!this.stopped.signal.aborted) void this.load();
  }

  /**
   * Loads again if the value is outdated, but not sooner than the pause after the last answer. An open request may
   * have missed the change, so its answer is tested too.
   */
  refreshIf(isOutdated: (value: T | undefined) => boolean, pauseMillis: number): void {
    if (this.loading) this.postponed.push(() => this.refreshIf(isOutdated, pauseMillis));
    else if (this.timer === undefined && isOutdated(this.value))
      this.loadAfter(Math.min(pauseMillis, this.answeredAt + pauseMillis - Date.now()));
  }

  /** Continues after the tab was hidden. */
  resume(): void {
    if (this.paused) this.refresh();
  }

  stop(): void {
    this.stopped.abort();
    clearTimeout(this.timer);
  }

  private async load(): Promise<void> {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.postponed = [];
    this.loading = true;
    this.paused = this.repeatAtOnce = false;
    let pause: number | undefined;
    try {
      const value = await this.setup.load(
        AbortSignal.any([this.stopped.signal, AbortSignal.timeout(REQUEST_LIMIT_MILLIS)]),
      );
      if (this.stopped.signal.aborted) return;
      this.failures = 0;
      this.value = value;
      pause = this.setup.pauseMillis(value);
      this.setup.onValue(value);
    } catch (thrown) {
      if (this.stopped.signal.aborted) return;
      const error = toApiError(thrown);
      if (this.setup.retries?.(error) ?? true) pause = retryMillis(++this.failures);
      this.setup.onError(error);
    }
    this.loading = false;
    this.answeredAt = Date.now();
    if (this.repeatAtOnce) this.refresh();
    else if (pause !== undefined) this.loadAfter(pause);
    else this.postponed.splice(0).forEach((call) => call());
  }

  private loadAfter(millis: number): void {
    this.timer = setTimeout(() => this.loadIfVisible(), millis);
  }

  private loadIfVisible(): void {
    if (this.setup.isHidden()) this.paused = true;
    else this.refresh();
  }
}
