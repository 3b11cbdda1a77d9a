import { useState } from 'react';
import type { Schemas } from '../../api/client';
import type { Polled } from '../../api/usePoll';
import { Empty, Section, StateBadge, StateBar, Table, toneOf, useNow, type Column } from '../../components';
import { formatCount, formatDuration, plural } from '../../text/format';
import { barParts, describeAnswers, formatStep, hasEnded, sum } from './run';
import { openSteps } from './StepLink';

type OfName = Schemas['StepNameProgress'];

/** With more names than this, the finished ones are hidden at first. */
const MOST_SHOWN = 4;

function describe({ states, answers, marks }: OfName) {
  const parts = barParts(states, marks).filter(({ count }) => count > 0);
  return parts.map(({ state, count }, index) => (
    <span key={state}>
      {index > 0 && ', '}
      {state === 'succeeded' && answers ? (
        <StateBadge state={describeAnswers(answers, sum(states))} tone={answers.rejected ? 'warn' : 'good'} />
      ) : (
        <span className={state === 'failed' || state.startsWith('marked') ? `toned tone-${toneOf(state)}` : undefined}>
          {sum(states) > 1 && formatCount(count)} {state}
        </span>
      )}
    </span>
  ));
}

/** A rejected approval and a marked step stay in view. */
const isFinished = ({ states, answers, marks, expected }: OfName) =>
  !answers?.rejected &&
  !marks &&
  sum(states, (state) => ['succeeded', 'cached', 'skipped'].includes(state)) === expected;

const columns: Column<OfName>[] = [
  { header: 'Step', cell: (row) => <div className="step-name truncate">{formatStep(row.name)}</div> },
  {
    header: 'Progress',
    cell: (row) => <StateBar parts={barParts(row.states, row.marks)} total={row.expected} />,
    width: 110,
  },
  {
    header: 'Ended',
    cell: (row) => `${formatCount(sum(row.states, hasEnded))} of ${formatCount(row.expected)}`,
    numeric: true,
  },
  { header: 'States', cell: describe, grow: true, wideOnly: true },
  { header: 'Mean time', cell: (row) => formatDuration(row.meanMillis), numeric: true, wideOnly: true },
];

/** The estimate assumes the rate so far, so it grows while no step ends. */
function TimeLeft({
  row: { states, expected, remainingMillis = 0 },
  receivedAt,
}: {
  row: OfName;
  receivedAt?: number;
}) {
  const now = useNow();
  const ended = sum(states, hasEnded);
  const growth = (Math.max(0, now - (receivedAt ?? now)) * (expected - ended)) / ended;
  return `about ${formatDuration(Math.max(1000, remainingMillis + growth))}`;
}

/** The steps that have begun, counted by name and state. */
export function Progress({ progress }: { progress: Polled<Schemas['RunProgress']> }) {
  const [showsAll, setShowsAll] = useState(false);
  const { names = [], nameCount = 0, steps = 0, states = {} } = progress.data ?? {};
  const finished = names.length > MOST_SHOWN ? names.filter(isFinished).length : 0;
  const rows = finished > 0 && !showsAll ? names.filter((row) => !isFinished(row)) : names;
  const toggle = finished > 0 && (
    <button type="button" className="button small" onClick={() => setShowsAll(!showsAll)}>
      {showsAll ? 'Hide' : 'Show'} {finished} finished
    </button>
  );
  const remaining: Column<OfName> = {
    header: 'Time left',
    cell: (row) =>
      row.remainingMillis === undefined ? undefined : <TimeLeft row={row} receivedAt={progress.receivedAt} />,
    numeric: true,
  };
  const cut = nameCount > names.length ? `; the first ${formatCount(names.length)} names are listed` : '';
  const hint = steps > 0 && `${plural(steps, 'step')} begun, ${formatCount(sum(states, hasEnded))} ended${cut}`;
  return (
    <Section title="Progress" hint={hint} actions={toggle} of={progress} flush>
      {() =>
        (rows.length > 0 || names.length === 0) && (
          <Table
            label="Progress by step"
            columns={[...columns, rows.some((row) => row.remainingMillis !== undefined) && remaining]}
            rows={rows}
            rowKey={(row) => row.name}
            onRowClick={(row) => openSteps(row.name)}
            maxHeight={340}
            empty={<Empty title="No step has begun" />}
          />
        )
      }
    </Section>
  );
}
