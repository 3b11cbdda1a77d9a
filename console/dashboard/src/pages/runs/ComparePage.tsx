import type { Schemas } from '../../api/client';
import { concernsRun } from '../../api/runFeed';
import { get } from '../../api/useGet';
import { usePoll } from '../../api/usePoll';
import { Link, useQueryParam } from '../../app/router';
import { Card, Dialog, Empty, Facts, Loaded, Page, StateBadge, Table, toneOf, type Column } from '../../components';
import { formatDateTime, formatDuration, plural } from '../../text/format';
import { cellOf, stepNames } from '../workflows/grid';
import { VersionDiff } from '../workflows/Versions';
import { FOLDED, formatRunDate, formatStep, outcomeOf, runLink, stepsLink, type Run } from './run';
import { RunTime } from './RunTime';
import { Value } from './Value';

type Side = Required<Schemas['GridColumn']>;

async function load(id: string, signal: AbortSignal): Promise<Side> {
  const params = { path: { id } };
  const [{ run }, steps] = await Promise.all([
    get('/api/v1/runs/{id}', params, signal),
    get('/api/v1/runs/{id}/cells', { ...params, query: FOLDED }, signal),
  ]);
  return { run, steps };
}

/** Two runs beside each other: their inputs, their steps, and the changes between their versions. */
export function ComparePage({ ids }: { ids: [string, string] }) {
  const sides = usePoll(JSON.stringify(ids), (signal) => Promise.all([load(ids[0], signal), load(ids[1], signal)]), {
    follows: (changes) => ids.some((id) => concernsRun(changes, id)),
  });
  return (
    <Page title={ids.join(' and ')} parents={[{ label: 'Runs', to: '/runs' }]}>
      <Loaded of={sides}>
        {([one, other]) => (
          <>
            <div className="columns">
              <Summary run={one.run} />
              <Summary run={other.run} />
            </div>
            <Steps sides={[one, other]} />
            {one.run.workflow === other.run.workflow &&
              one.run.version &&
              other.run.version &&
              one.run.version !== other.run.version && (
                <VersionDiff name={one.run.workflow} from={one.run.version} to={other.run.version} />
              )}
          </>
        )}
      </Loaded>
    </Page>
  );
}

function Summary({ run }: { run: Run }) {
  return (
    <Card title={<Link to={runLink(run)}>{run.id}</Link>} hint={<StateBadge state={run.state} />}>
      <Facts
        facts={{
          Date: run.date && formatRunDate(run.date),
          Started: !run.date && formatDateTime(run.startedAt),
          Version: run.version,
          Time: <RunTime of={run} />,
        }}
      />
      {run.kind === 'workflow' && (
        <div>
          <h3>Input</h3>
          <Value id={run.id} query={{ of: 'input' }} />
        </div>
      )}
      {run.error && <p className="toned tone-bad wrap">{run.error}</p>}
    </Card>
  );
}

function Steps({ sides }: { sides: Side[] }) {
  const [open, setOpen] = useQueryParam('name');
  const columnsOf = (side: Side): Column<string>[] => [
    { header: side.run.id, cell: (name) => <Outcome cell={cellOf(side, name)} /> },
    { header: 'Time', cell: (name) => formatDuration(cellOf(side, name)?.durationMillis), numeric: true },
  ];
  function difference(name: string) {
    const [first, second] = sides.map((side) => cellOf(side, name)?.durationMillis);
    if (first === undefined || second === undefined) return undefined;
    return (second < first ? '−' : '+') + formatDuration(Math.abs(second - first));
  }
  const differs = (name: string) => new Set(sides.map((side) => outcomeOf(cellOf(side, name)).text)).size > 1;
  const isCut = sides.some(({ steps }) => steps.nameCount > steps.cells.length);
  return (
    <Card
      title="Steps"
      hint={`${isCut ? 'Only the first names are listed. ' : ''}Shaded steps differ in their states. Open one for its results.`}
      flush
    >
      <Table
        label="Steps"
        rows={stepNames(sides)}
        isSelected={differs}
        onRowClick={setOpen}
        empty={<Empty title="No step has begun" />}
        columns={[
          { header: 'Step', cell: formatStep },
          ...sides.flatMap(columnsOf),
          { header: 'Difference', cell: difference, numeric: true },
        ]}
      />
      {open && (
        <Dialog title={open} onClose={() => setOpen(undefined)} side>
          {sides.map((side, index) => (
            <Result key={index} side={side} name={open} />
          ))}
        </Dialog>
      )}
    </Card>
  );
}

function Outcome({ cell }: { cell?: Schemas['GridCell'] }) {
  const { state = '', text } = outcomeOf(cell);
  const attempts = cell?.attempts ?? 0;
  return (
    <>
      <StateBadge state={text} tone={toneOf(state)} />{' '}
      {attempts > 1 && <span className="muted">{plural(attempts, 'attempt')}</span>}
    </>
  );
}

function Result({ side, name }: { side: Side; name: string }) {
  const cell = cellOf(side, name);
  return (
    <Card title={side.run.id} hint={<Outcome cell={cell} />}>
      {cell?.error && <p className="wrap">{cell.error}</p>}
      {cell?.path && cell.resultBytes !== undefined && <Value id={side.run.id} query={{ step: cell.path }} />}
      <Link to={stepsLink(side.run, name)}>Open in the run</Link>
    </Card>
  );
}
