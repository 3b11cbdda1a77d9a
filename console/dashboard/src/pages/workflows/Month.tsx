import { concernsList } from '../../api/runFeed';
import { useGet } from '../../api/useGet';
import { setQuery, useQueryParam } from '../../app/router';
import { Card, Empty, Icon, LineChart, Section, type Series } from '../../components';
import { formatCount, formatDuration, plural } from '../../text/format';
import { FOLDED, formatStep } from '../runs/run';
import { StepPanel } from '../runs/StepPanel';
import { activeMillis, cellOf, endedByTime, slowestFirst, stepNames, type GridColumn } from './grid';
import { RunGrid } from './RunGrid';

const MAX_RUNS = 100;
const MAX_ROWS = 200;
const MAX_CHARTED_STEPS = 5;

/** The grid and the durations of about a month of runs. */
export function Month({ name }: { name: string }) {
  const [pages, setPages] = useQueryParam('pages');
  const [run] = useQueryParam('run');
  const [step] = useQueryParam('step');
  const cursors = pages ? pages.split('.') : [];
  const grid = useGet(
    '/api/v1/workflows/{name}/grid',
    { path: { name }, query: { ...FOLDED, limit: MAX_RUNS, cursor: cursors.at(-1) } },
    {
      follows: (changes, page) =>
        concernsList(
          changes,
          { workflow: name },
          page?.items.map((column) => column.run),
        ),
      until: (page) => page.items.every((column) => column.steps),
      everyMillis: 200,
      keepPrevious: true,
    },
  );
  const { items = [], total = 0, nextCursor } = grid.data ?? {};
  const columns = [...items].reverse();
  const names = stepNames(items);
  const isCut = names.length > MAX_ROWS || items.some(({ steps }) => steps && steps.nameCount > steps.cells.length);
  const failed = items.filter((column) => column.run.state === 'failed').length;
  const hint =
    total > 0 &&
    `${formatCount(items.length)} of ${plural(total, 'run')}, ${failed} failed${isCut ? `; the first ${MAX_ROWS} names of steps` : ''}`;
  const paging = (nextCursor ?? pages) && (
    <>
      <button
        type="button"
        className="button small"
        disabled={!nextCursor}
        onClick={() => grid.loading || setPages([...cursors, nextCursor].join('.'))}
      >
        <Icon name="left" size={12} /> Earlier
      </button>
      <button
        type="button"
        className="button small"
        disabled={!pages}
        onClick={() => setPages(cursors.slice(0, -1).join('.'))}
      >
        Later <Icon name="right" size={12} />
      </button>
    </>
  );
  return (
    <>
      <Section title="Runs by date" hint={hint} actions={paging} of={grid} flush>
        {() =>
          items.length > 0 ? (
            <div aria-busy={items.some((column) => !column.steps)}>
              <RunGrid columns={columns} names={names.slice(0, MAX_ROWS)} />
            </div>
          ) : (
            <Empty title="No runs">Start one, or fill past dates with a backfill.</Empty>
          )
        }
      </Section>
      <Durations columns={columns} names={names} />
      {run && step && <OpenStep key={`${run} ${step}`} id={run} path={step} />}
    </>
  );
}

function Durations({ columns, names }: { columns: GridColumn[]; names: string[] }) {
  const ended = endedByTime(columns);
  if (ended.size < 2) return null;
  const line = (label: string, millis: (column: GridColumn) => number | undefined): Series => ({
    label,
    x: [...ended.keys()],
    y: [...ended.values()].map((column) => millis(column) ?? null),
  });
  const steps = slowestFirst(names, [...ended.values()])
    .slice(0, MAX_CHARTED_STEPS)
    .map((name) => line(formatStep(name), (column) => cellOf(column, name)?.durationMillis));
  const whole = { ...line('Whole run', activeMillis), color: 'var(--idle-fill)', fill: true };
  return (
    <Card title="Durations" hint="Each run and the slowest steps. The time until a run was retried is left out.">
      <LineChart
        label="Durations"
        x="time"
        scale="fromZero"
        format={formatDuration}
        height={170}
        series={[whole, ...steps]}
      />
    </Card>
  );
}

function OpenStep({ id, path }: { id: string; path: string }) {
  const details = useGet('/api/v1/runs/{id}', { path: { id } }).data;
  return (
    details && (
      <StepPanel
        details={details}
        path={path}
        onClose={() => setQuery({ run: undefined, step: undefined, find: undefined })}
      />
    )
  );
}
