import { useState } from 'react';
import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { setQuery, useQueryParam } from '../../app/router';
import { Card, Empty, Loaded, Notice, Stat, StateBadge, StateBar, Stats, Table, UsageBar } from '../../components';
import { ABSENT, formatCount, formatDuration, formatShare, plural } from '../../text/format';
import { nodeLink, silentNotice } from '../cluster/links';
import { formatStep } from '../runs/run';
import { Errors } from './Errors';
import { TaskStream } from './TaskStream';
import './jobs.css';

type Progress = Schemas['JobProgress'];
type Totals = Schemas['TaskTotals'];

/** The server sends no more. A larger job is drawn in sums, without asking for bars each second. */
const MAX_BARS = 1_500;

/** A cancelled task has not reached its end, and may never have run. */
const ended = ({ finished, failed }: Totals) => finished + failed;
const openTasks = (tasks: Totals) => tasks.total - ended(tasks) - tasks.cancelled;
const showTasks = (name: string, state?: string) =>
  setQuery({ tab: 'tasks', 'task-name': name === '(others)' ? undefined : name, 'task-state': state });

/** How far a job is, when it will end, what has failed, and why it is not faster. */
export function JobProgress({ id }: { id: string }) {
  const [view] = useQueryParam('stream');
  const [isLarge, setLarge] = useState(false);
  const bars = view ? view === 'tasks' : !isLarge;
  const params = { path: { id }, query: { bars } };
  const progress = useGet('/api/v1/jobs/{id}/progress', params, { everyMillis: 1000, keepPrevious: true });
  const lacksBars = progress.data?.nodes.some((node) => !node.hasAllBars);
  if (!isLarge && lacksBars && (progress.data?.tasks.total ?? 0) > MAX_BARS) setLarge(true);
  return (
    <Loaded of={progress}>
      {(job) =>
        job.names.length === 0 ? (
          <Card>
            {silentNotice(job)}
            <Empty title="No tasks">
              The tasks and actor calls of the program appear here. The nodes keep the figures of their latest jobs.
            </Empty>
          </Card>
        ) : (
          <>
            {silentNotice(job)}
            <GoneNodes job={job} />
            {job.tasks.total > 0 ? (
              <Summary job={job} />
            ) : (
              <Notice tone="idle">No node has the program's own counts, so the page cannot tell how far it is.</Notice>
            )}
            {job.limit && (
              <Notice tone="warn" title={job.limit.evidence}>
                {job.limit.remedy}
              </Notice>
            )}
            <TaskStream
              job={job}
              showsBars={bars && (view === 'tasks' || !lacksBars)}
              isAtWork={openTasks(job.tasks) > 0}
            />
            {job.errors.length > 0 && <Errors errors={job.errors} showTasks={showTasks} />}
            <div className="columns job-tables">
              <Names names={job.names} />
              <Slowest tasks={job.slowest} />
            </div>
          </>
        )
      }
    </Loaded>
  );
}

function GoneNodes({ job }: { job: Progress }) {
  const began = Math.min(...job.nodes.map(({ load }) => load[0]?.from ?? Infinity));
  const events = useGet('/api/v1/events', { query: { kind: 'NODE_GONE', limit: 200 } }, { everyMillis: 5000 });
  const since = events.data?.items.filter(({ time }) => Date.parse(time) > began);
  const gone = [...new Set(since?.map(({ subject }) => subject))];
  if (gone.length === 0) return null;
  return (
    <Notice tone="warn">
      Since this program began, {gone.join(', ')} {gone.length === 1 ? 'has' : 'have'} died or left. The tasks that were
      counted there are missing on this page.
    </Notice>
  );
}

function Summary({ job: { tasks, maps, timeLeft, errors } }: { job: Progress }) {
  const open = openTasks(tasks);
  const [cause] = errors;
  return (
    <Stats>
      {maps.map(({ name, done, total }, index) => (
        <Stat
          key={index}
          label={formatStep(name)}
          value={formatCount(done)}
          unit={total === undefined ? 'items' : `of ${plural(total, 'item')}`}
        >
          {total !== undefined && <UsageBar used={done} total={total} text="" tone="good" />}
        </Stat>
      ))}
      {maps.length === 0 && (
        <Stat label="Tasks ended" value={formatCount(ended(tasks))} unit={`of ${formatCount(tasks.total)}`}>
          <TotalsBar tasks={tasks} />
          {tasks.cancelled > 0 && `${formatCount(tasks.cancelled)} cancelled or never run`}
        </Stat>
      )}
      <Stat label="Tasks running" value={formatCount(tasks.running)}>
        {open > tasks.running && `${formatCount(open - tasks.running)} not begun`}
      </Stat>
      <Stat label="Time left" value={timeLeft.millis === undefined ? ABSENT : `about ${roughly(timeLeft.millis)}`}>
        {timeLeft.unknownBecause ??
          (timeLeft.millis === undefined ? 'No task is open' : maps.length ? 'For the map' : 'For the submitted tasks')}
      </Stat>
      <Stat label="Failed" value={formatCount(tasks.failed)} tone={tasks.failed > 0 ? 'bad' : undefined}>
        {cause && (
          <span className="truncate" title={cause.text}>
            {tasks.failed === 0 && 'Errors below: '}
            {cause.place && `${cause.place}: `}
            {cause.text.replace(/^([a-z]\w*\.)+/, '')}
          </span>
        )}
      </Stat>
    </Stats>
  );
}

/** An estimate gets no more digits than it deserves. */
function roughly(millis: number): string {
  const step = millis < 60_000 ? 1_000 : millis < 300_000 ? 10_000 : 60_000;
  return formatDuration(Math.max(1, Math.round(millis / step)) * step);
}

function TotalsBar({ tasks }: { tasks: Totals }) {
  const states = ['finished', 'failed', 'cancelled', 'running'] as const;
  return <StateBar parts={states.map((state) => ({ state, count: tasks[state] }))} total={tasks.total} />;
}

function Names({ names }: { names: Progress['names'] }) {
  return (
    <Card title="By name" flush>
      <Table
        label="Tasks by name"
        rows={names}
        maxHeight={400}
        onRowClick={({ name }) => showTasks(name)}
        columns={[
          { header: 'Name', grow: true, cell: ({ name }) => formatStep(name) },
          { header: 'Progress', wideOnly: true, cell: ({ tasks }) => <TotalsBar tasks={tasks} /> },
          { header: 'Ended', numeric: true, cell: ({ tasks }) => formatShare(ended(tasks), tasks.total) },
          { header: 'Mean time', numeric: true, cell: ({ tasks }) => formatDuration(tasks.meanMillis) },
        ]}
      />
    </Card>
  );
}

function Slowest({ tasks }: { tasks: Progress['slowest'] }) {
  return (
    <Card title="Slowest tasks" hint="Without their waits" flush>
      <Table
        label="Slowest tasks"
        rows={tasks}
        empty={<Empty title="No task has begun" />}
        columns={[
          { header: 'Task', grow: true, cell: ({ name }) => formatStep(name) },
          { header: 'Node', wideOnly: true, cell: ({ node }) => nodeLink(node) },
          { header: 'State', cell: ({ state }) => <StateBadge state={state} /> },
          { header: 'Time', numeric: true, cell: (task) => formatDuration(task.millis - task.waitMillis) },
        ]}
      />
    </Card>
  );
}
