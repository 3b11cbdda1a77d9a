import { useRef } from 'react';
import { usePoll, type Polled, type PollOptions } from '../api/usePoll';
import { appendLines, type LogBuffer, type LogLine } from './logLines';

export interface LogPart {
  lines: readonly (string | LogLine)[];
  nextOffset: string;
  /** True if no further line will come. */
  ended: boolean;
  /** True if further lines can be read at once. Only a log with `follows` needs it. */
  more?: boolean;
  /** A warning above the log, for example about nodes that did not answer. */
  warning?: string;
}

export interface LogRequest {
  /** The `nextOffset` of the previous part. Absent in the first request. */
  offset?: string;
  search?: string;
  /** How long the server may wait for a new line. */
  waitMillis: number;
}

export type ReadLog = (request: LogRequest, signal: AbortSignal) => Promise<LogPart>;

export type Log = LogBuffer & Omit<LogPart, 'lines'>;

const WAIT_MILLIS = 10_000;
const PAUSE_MILLIS = 400;

/** Follows a log and collects its newest lines. With `follows`, it holds no long poll of its own. */
export function useLog(
  source: string,
  search: string,
  read: ReadLog,
  follows?: PollOptions<Log>['follows'],
): Polled<Log> {
  const key = JSON.stringify([source, search]);
  const collected = useRef<{ key: string; log: Log }>(undefined);

  async function load(signal: AbortSignal): Promise<Log> {
    const before = collected.current?.key === key ? collected.current.log : undefined;
    if (before?.ended) return before;
    const part = await read(
      { offset: before?.nextOffset, search: search || undefined, waitMillis: before && !follows ? WAIT_MILLIS : 0 },
      signal,
    );
    signal.throwIfAborted();
    const { lines, dropped } = appendLines(before ?? { lines: [], dropped: 0 }, part.lines);
    const log = { ...part, lines, dropped };
    collected.current = { key, log };
    return log;
  }

  return usePoll(key, load, { everyMillis: PAUSE_MILLIS, until: (log) => (follows ? !log.more : log.ended), follows });
}
