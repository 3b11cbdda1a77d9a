import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { address, path, useQueryParam } from '../../app/router';
import {
  Code,
  Dialog,
  Empty,
  Facts,
  Icon,
  LineChart,
  Loaded,
  PagedTable,
  StateBadge,
  Tag,
  type Column,
} from '../../components';
import { formatDuration, formatNumber } from '../../text/format';
import { earlierTasks } from './earlierTasks';
import { formatAll, valueOf } from './values';
import { NamedTaskLog } from '../logs/logs';

type Trial = Schemas['Trial'];

/** The selection of trials, as parameters of a request. */
export interface TrialFilters {
  where: string[];
  status?: Schemas['TrialStatus'][];
  text?: string;
}

const MOST_METRIC_COLUMNS = 6;

function csvLink(id: string, { where, status = [], text }: TrialFilters): string {
  const query = new URLSearchParams([...where.map((one) => ['where', one]), ...status.map((one) => ['status', one])]);
  if (text) query.set('text', text);
  return path`/api/v1/sweeps/${id}/csv` + (query.size > 0 ? `?${query.toString()}` : '');
}

function columnsOf(sweep: Schemas['Sweep']): Column<Trial>[] {
  const metrics = sweep.metrics.filter((name) => name !== sweep.objective).slice(0, MOST_METRIC_COLUMNS);
  return [
    {
      header: 'Trial',
      sortKey: 'trial',
      cell: ({ id }) => (
        <span className="nowrap">
          {id} {id === sweep.best?.id && <Tag>best</Tag>}
        </span>
      ),
    },
    { header: 'Status', sortKey: 'status', cell: (trial) => <StateBadge state={trial.status} /> },
    {
      header: sweep.objective,
      sortKey: 'value',
      numeric: true,
      cell: (trial) => <strong>{formatNumber(trial.value)}</strong>,
    },
    ...sweep.parameters.map((name) => ({
      header: name,
      sortKey: `config.${name}`,
      numeric: true,
      cell: (trial: Trial) => valueOf(trial.config, name),
    })),
    ...metrics.map((name) => ({
      header: name,
      sortKey: `metrics.${name}`,
      numeric: true,
      wideOnly: true,
      cell: (trial: Trial) => valueOf(trial.metrics, name),
    })),
    { header: 'Reports', sortKey: 'iterations', numeric: true, cell: (trial) => trial.iterations },
    {
      header: 'Time',
      sortKey: 'seconds',
      numeric: true,
      wideOnly: true,
      cell: (trial) => formatDuration(trial.computedMillis),
    },
    { header: 'Note', sortKey: 'cause', grow: true, wideOnly: true, cell: (trial) => trial.cause ?? '' },
  ];
}

interface TrialTableProps {
  sweep: Schemas['Sweep'];
  filters: TrialFilters;
  onPick: (trial: string) => void;
}

export function TrialTable({ sweep, filters, onPick }: TrialTableProps) {
  const [sort, setSort] = useQueryParam('sort');
  return (
    <PagedTable
      title="Trials"
      label="Trials"
      path="/api/v1/sweeps/{id}/trials"
      params={{ path: { id: sweep.id }, query: { where: filters.where, sort: sort || undefined } }}
      filters={[
        { name: 'text', label: 'Search trials' },
        { name: 'status', label: 'Status', choices: Object.keys(sweep.counts) },
      ]}
      actions={
        <a className="button small" href={address(csvLink(sweep.id, filters))} download>
          <Icon name="download" size={14} /> CSV
        </a>
      }
      serverSort={{ value: sort, onChange: setSort }}
      columns={columnsOf(sweep)}
      rowKey={(trial) => trial.id}
      onRowClick={(trial) => onPick(trial.id)}
      pageSize={15}
      empty={<Empty title={filters.where.length > 0 ? 'No trial is in the selected ranges' : 'No trial has started'} />}
    />
  );
}

/** All that is known of one trial. */
export function TrialDialog({
  sweep,
  trial: name,
  onClose,
}: {
  sweep: Schemas['Sweep'];
  trial: string;
  onClose: () => void;
}) {
  const params = { path: { id: sweep.id }, query: { where: [`trial=${name}`] } };
  const found = useGet('/api/v1/sweeps/{id}/trials', params);
  const curves = useGet('/api/v1/sweeps/{id}/curves', params).data?.curves ?? [];
  return (
    <Dialog title={name} onClose={onClose} side>
      <Loaded of={found}>
        {({ items: [trial] }) =>
          trial ? (
            <div className="stack">
              <Facts
                facts={{
                  Status: <StateBadge state={trial.status} />,
                  Reports: trial.iterations,
                  Attempts: trial.attempts,
                  Time: formatDuration(trial.computedMillis),
                  Nodes: [...new Set(trial.nodes)].join(', '),
                }}
              />
              {trial.cause && (
                <Code text={(name === sweep.firstFailure?.trial && sweep.firstFailure.stack) || trial.cause} />
              )}
              <h3>Parameters</h3>
              <Facts facts={formatAll(trial.config)} />
              {trial.iterations > 0 && (
                <>
                  <h3>Last report</h3>
                  <Facts facts={formatAll(trial.metrics)} />
                  <h3>{sweep.objective} by iteration</h3>
                  <LineChart
                    label={`${sweep.objective} by iteration`}
                    x="iteration"
                    series={curves.map(({ curve }) => ({ label: sweep.objective, x: curve.steps, y: curve.values }))}
                  />
                </>
              )}
              {sweep.job && (
                <>
                  <h3>Output</h3>
                  <NamedTaskLog
                    present={{ job: sweep.job, task: `${sweep.name}/${name}` }}
                    earlier={earlierTasks(sweep, name)}
                  />
                </>
              )}
            </div>
          ) : (
            <Empty title="This trial is not recorded" />
          )
        }
      </Loaded>
    </Dialog>
  );
}
