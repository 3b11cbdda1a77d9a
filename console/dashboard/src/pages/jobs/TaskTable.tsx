import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Link, path, setQuery, useQueryParam } from '../../app/router';
import { Ago, Card, Empty, PagedTable, StateBadge, StateBar, Table, toneOf } from '../../components';
import { formatCount, formatDuration } from '../../text/format';
import { JobLink, nodeLink, silentNotice } from '../cluster/links';
import { formatStep } from '../runs/run';
import { useScopeFilters, type Scope } from './scope';

type State = Schemas['TaskState'];

const MEANINGS: Record<State, string> = {
  FINISHED: 'Returned a result',
  FAILED: 'Ended with an error',
  CANCELLED: 'Cancelled',
  RUNNING: 'Runs now',
  STUCK: 'Was cancelled, and still runs',
  FETCHING: 'Its node fetches its arguments',
  WAITING: 'Waits for resources on its node',
  QUEUED: 'Waits until a node or its actor accepts it',
  BLOCKED: 'Waits until its arguments are computed',
  DELAYED: 'Waits before a retry',
};
const STATES = Object.keys(MEANINGS) as State[];
const WAITING_STATES: State[] = ['FETCHING', 'WAITING', 'QUEUED', 'BLOCKED', 'DELAYED'];
const MAX_NAMES = 200;

export function TaskTable({ scope }: { scope: Scope }) {
  const [internal, setInternal] = useQueryParam('task-internal');
  return (
    <PagedTable
      label="Tasks"
      path="/api/v1/tasks"
      params={{ query: { ...scope, includeInternal: !!internal } }}
      actions={
        <label className="row muted" title="Calls that Mobula makes for itself, if they have not ended or have failed">
          <input type="checkbox" checked={!!internal} onChange={() => setInternal(internal ? undefined : 'shown')} />
          Show Mobula's own
        </label>
      }
      prefix="task-"
      filters={[
        { name: 'name', label: 'Search tasks' },
        { name: 'state', label: 'State', choices: STATES },
        ...useScopeFilters(scope),
      ]}
      above={silentNotice}
      columns={[
        { header: 'Task', grow: true, cell: nameAndError },
        {
          header: 'State',
          cell: ({ state }) => (
            <span title={MEANINGS[state]}>
              <StateBadge state={state} />
            </span>
          ),
        },
        !scope.job && { header: 'Job', wideOnly: true, cell: ({ job }) => job && <JobLink id={job} /> },
        !scope.node && { header: 'Node', wideOnly: true, cell: (task) => nodeLink(task.node) },
        {
          header: 'Id',
          wideOnly: true,
          cell: (task) => (
            <span className="mono muted" title={task.id}>
              {task.id.slice(0, 12)}
            </span>
          ),
        },
        { header: 'Attempt', numeric: true, wideOnly: true, cell: (task) => task.attempt || undefined },
        { header: 'Time', numeric: true, cell: (task) => formatDuration(task.durationMillis) },
        { header: 'Ended', numeric: true, wideOnly: true, cell: (task) => task.ended && <Ago time={task.ended} /> },
        { header: '', numeric: true, wideOnly: true, cell: detailsLink },
      ]}
      empty={
        <Empty title="No tasks">
          Tasks and actor calls appear here while their program is connected to the cluster.
        </Empty>
      }
    />
  );
}

function nameAndError({ name, error, place }: Schemas['Task']) {
  if (!error) return formatStep(name);
  return (
    <>
      {formatStep(name)}
      <div className="muted truncate" title={error}>
        {place && `${place}: `}
        {error}
      </div>
    </>
  );
}

function detailsLink({ state, node, job, place }: Schemas['Task']) {
  if (place && job) return <Link to={path`/jobs/${job}?tab=progress&error=${place}`}>Traceback</Link>;
  if (state === 'FAILED' && job) return <Link to={path`/logs?job=${job}`}>Output</Link>;
  const runs = state === 'RUNNING' || state === 'STUCK';
  return runs && node && job ? <Link to={path`/nodes/${node}?tab=diagnosis&process=${job}`}>Threads</Link> : '';
}

/** Counts by task name and state. A click on a name filters the `TaskTable` of the page. */
export function TaskCounts() {
  const [chosenJob] = useQueryParam('task-job');
  const [chosenName] = useQueryParam('task-name');
  const [internal] = useQueryParam('task-internal');
  const groups = useGet('/api/v1/task-counts', {
    query: { job: chosenJob || undefined, includeInternal: !!internal, limit: MAX_NAMES },
  }).data;
  if (!groups?.items.length) return null;

  const sumColumn = (header: string, states: State[], wideOnly = true) => {
    const sum = (group: Schemas['TaskGroup']) => states.reduce((total, state) => total + (group.counts[state] ?? 0), 0);
    return {
      header,
      numeric: true,
      wideOnly,
      sortBy: sum,
      cell: (group: Schemas['TaskGroup']) => (sum(group) ? formatCount(sum(group)) : undefined),
    };
  };
  return (
    <Card
      title="By name"
      hint={groups.total > MAX_NAMES && `The largest ${MAX_NAMES} of ${formatCount(groups.total)}`}
      flush
    >
      <Table
        label="Tasks by name"
        rows={groups.items}
        maxHeight={266}
        onRowClick={({ name }) => setQuery({ 'task-name': name === chosenName ? undefined : name })}
        isSelected={({ name }) => name === chosenName}
        columns={[
          { header: 'Name', grow: true, sortBy: (group) => group.name, cell: (group) => formatStep(group.name) },
          { header: 'Job', wideOnly: true, cell: (group) => group.job && <JobLink id={group.job} /> },
          {
            header: 'Progress',
            cell: ({ counts }) => (
              <StateBar
                parts={STATES.map((state) => ({
                  state,
                  count: counts[state] ?? 0,
                  tone: WAITING_STATES.includes(state) ? 'idle' : toneOf(state),
                }))}
              />
            ),
          },
          sumColumn('Waiting', WAITING_STATES),
          sumColumn('Running', ['RUNNING', 'STUCK']),
          sumColumn('Finished', ['FINISHED']),
          sumColumn('Failed', ['FAILED']),
          sumColumn('Total', STATES, false),
        ]}
      />
    </Card>
  );
}
