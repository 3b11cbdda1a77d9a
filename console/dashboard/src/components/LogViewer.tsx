import { useLayoutEffect, useMemo, useRef, useState, type ReactNode, type UIEvent } from 'react';
import type { RunChanges } from '../api/runFeed';
import { useQueryParam } from '../app/router';
import { plural } from '../text/format';
import { Empty } from './Empty';
import { SearchField } from './Filters';
import { Icon } from './Icon';
import { splitAtMatches, type LogLine } from './logLines';
import { Notice } from './Notice';
import { visibleRows } from './rows';
import { Loaded } from './Section';
import { useLog, type ReadLog } from './useLog';
import './LogViewer.css';

interface LogViewerProps {
  /** Identifies the log. When it changes, the viewer starts again. */
  source: string;
  read: ReadLog;
  /** For the log of a run: whether these changes may have added lines. */
  follows?: (changes: RunChanges) => boolean;
  /** Passes the search text to `read`. Otherwise the viewer searches the lines that it has. */
  serverSearches?: boolean;
  /** Further controls in the toolbar. */
  controls?: ReactNode;
  empty?: ReactNode;
  maxHeight?: number;
}

const LINE_HEIGHT = 19;

/** A live log with search. It keeps the newest 20,000 lines. Put it in a `Card` with `flush`. */
export function LogViewer({ source, read, follows, serverSearches, controls, empty, maxHeight = 520 }: LogViewerProps) {
  const [search, setSearch] = useQueryParam('find');
  const [following, setFollowing] = useState(true);
  const log = useLog(source, serverSearches ? search : '', read, follows);
  const all = log.data?.lines;
  const lines = useMemo(() => {
    const term = serverSearches ? '' : search.toLowerCase();
    return term ? (all ?? []).filter((line) => asText(line).toLowerCase().includes(term)) : (all ?? []);
  }, [all, search, serverSearches]);

  return (
    <>
      <div className="toolbar row">
        <SearchField label="Search the log" value={search} onChange={setSearch} />
        {controls}
        <span className="muted grow nowrap">
          {log.data &&
            `${log.data.dropped > 0 ? 'The last ' : ''}${plural(lines.length, search ? 'match' : 'line', search ? 'matches' : 'lines')}`}
        </span>
        {!log.data?.ended && (
          <button type="button" className="button" aria-pressed={following} onClick={() => setFollowing(!following)}>
            Follow
          </button>
        )}
        <button
          type="button"
          className="button"
          aria-label="Save these lines"
          title="Save these lines"
          disabled={lines.length === 0}
          onClick={() => save(lines)}
        >
          <Icon name="download" size={14} />
        </button>
      </div>
      <Loaded of={log}>
        {({ warning, dropped }) => (
          <>
            {warning && <Notice tone="warn">{warning}</Notice>}
            {lines.length > 0 ? (
              <Lines
                {...{ lines, search, maxHeight, following }}
                dropped={search && !serverSearches ? 0 : dropped}
                onFollow={setFollowing}
              />
            ) : search ? (
              <Empty title="No line contains this text" />
            ) : (
              (empty ?? <Empty title="No output" />)
            )}
          </>
        )}
      </Loaded>
    </>
  );
}

interface LinesProps {
  lines: readonly LogLine[];
  dropped: number;
  search: string;
  maxHeight: number;
  following: boolean;
  onFollow: (following: boolean) => void;
}

function Lines({ lines, dropped, search, maxHeight, following, onFollow }: LinesProps) {
  const box = useRef<HTMLDivElement>(null);
  const droppedBefore = useRef(dropped);
  const [scrollTop, setScrollTop] = useState(0);

  // Stays at the end, or else at the lines that the user is reading while older ones are dropped.
  useLayoutEffect(() => {
    const element = box.current;
    if (!element) return;
    if (following) element.scrollTop = element.scrollHeight;
    else if (dropped > droppedBefore.current) element.scrollTop -= (dropped - droppedBefore.current) * LINE_HEIGHT;
    droppedBefore.current = dropped;
    setScrollTop(element.scrollTop);
  }, [lines, dropped, following]);

  function scrolled({ currentTarget: element }: UIEvent<HTMLElement>) {
    if (element.scrollTop === scrollTop) return;
    setScrollTop(element.scrollTop);
    onFollow(element.scrollHeight - element.scrollTop - element.clientHeight < LINE_HEIGHT);
  }

  const { first, end } = visibleRows({ count: lines.length, rowHeight: LINE_HEIGHT, height: maxHeight }, scrollTop);
  return (
    <div
      ref={box}
      className="log"
      role="log"
      aria-live="off"
      aria-label="Log"
      tabIndex={0}
      style={{ maxHeight }}
      onScroll={scrolled}
    >
      <div
        style={{ height: lines.length * LINE_HEIGHT, paddingTop: first * LINE_HEIGHT, lineHeight: `${LINE_HEIGHT}px` }}
      >
        {lines.slice(first, end).map((line, offset) => (
          <div
            key={dropped + first + offset}
            className={line.tone && `toned tone-${line.tone}`}
            style={{ height: LINE_HEIGHT }}
          >
            {line.prefix && <span className="muted">{line.prefix} </span>}
            {splitAtMatches(line.text, search).map((part, index) =>
              index % 2 ? <mark key={index}>{part}</mark> : part,
            )}
          </div>
        ))}
      </div>
    </div>
  );
}

function asText(line: LogLine): string {
  return line.prefix ? `${line.prefix} ${line.text}` : line.text;
}

function save(lines: readonly LogLine[]): void {
  const link = document.createElement('a');
  link.href = URL.createObjectURL(
    new Blob(
      lines.map((line) => `${asText(line)}\n`),
      { type: 'text/plain' },
    ),
  );
  link.download = 'mobula.log';
  link.click();
  URL.revokeObjectURL(link.href);
}
