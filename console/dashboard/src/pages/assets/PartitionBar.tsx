import { useState, type KeyboardEvent } from 'react';
import type { Schemas } from '../../api/client';
import { setQuery } from '../../app/router';
import { Card } from '../../components';
import { formatCount } from '../../text/format';
import { describeRange, STATES, TONES } from './asset';

type Summary = Schemas['PartitionSummary'];
type Range = Summary['ranges'][number];

function list(filters: { from?: string; to?: string; state?: string }): void {
  setQuery({ tab: 'partitions', from: undefined, to: undefined, state: undefined, search: undefined, ...filters });
  requestAnimationFrame(() => document.querySelector('[role=tabpanel]')?.scrollIntoView({ block: 'nearest' }));
}

function open({ from, to }: Range): void {
  if (from === to) setQuery({ partition: from });
  else list({ from, to });
}

/** All partitions from left to right. A cell is one partition or, if there are many, a range that is divided by state. */
export function PartitionBar({
  summary: { description, counts, ranges },
  shown,
}: {
  summary: Summary;
  shown?: string;
}) {
  const [focused, setFocused] = useState(0);
  const [pointed, setPointed] = useState<number>();
  const last = ranges.length - 1;
  const described = ranges[pointed ?? -1];

  function move(event: KeyboardEvent<HTMLElement>, from: number) {
    const to = { ArrowLeft: from - 1, ArrowRight: from + 1, Home: 0, End: last }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    (event.currentTarget.parentElement?.children[to] as HTMLElement | undefined)?.focus();
  }

  const legend = STATES.filter((state) => counts[state] > 0).map((state) => (
    <button
      key={state}
      type="button"
      className={`button small quiet tone-${TONES[state]}`}
      onClick={() => list({ state })}
    >
      <span>
        <i className="swatch" />
        {formatCount(counts[state])} {state}
      </span>
    </button>
  ));
  return (
    <Card title="Partitions" hint={description}>
      {ranges.length === 0 ? (
        <p className="muted">
          There is no partition yet. A period counts when it has ended, and a name when it is added.
        </p>
      ) : (
        <div className="stack tight">
          <div
            className="partition-bar"
            role="toolbar"
            aria-label="Partitions"
            onMouseLeave={() => setPointed(undefined)}
          >
            {ranges.map((range, index) => (
              <button
                key={index}
                type="button"
                aria-label={describeRange(range)}
                aria-current={(range.from === shown && range.to === shown) || undefined}
                tabIndex={index === Math.min(focused, last) ? 0 : -1}
                onClick={() => open(range)}
                onKeyDown={(event) => move(event, index)}
                onMouseEnter={() => setPointed(index)}
                onFocus={() => {
                  setFocused(index);
                  setPointed(index);
                }}
                onBlur={() => setPointed(undefined)}
              >
                {STATES.filter((state) => range.counts[state] > 0).map((state) => (
                  <span key={state} className={`tone-${TONES[state]}`} style={{ flexGrow: range.counts[state] }} />
                ))}
              </button>
            ))}
          </div>
          <div className="partition-axis muted">
            {described ? (
              <span className="truncate pointed">{describeRange(described)}</span>
            ) : (
              <>
                <span className="truncate">{ranges[0]?.from}</span>
                {last > 0 && <span className="truncate">{ranges[last]?.to}</span>}
              </>
            )}
          </div>
          <div className="row partition-legend">{legend}</div>
        </div>
      )}
    </Card>
  );
}
