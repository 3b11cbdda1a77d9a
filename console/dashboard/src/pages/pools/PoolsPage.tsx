import { path } from '../../app/router';
import { Elapsed, Empty, Page, PagedTable, StateBadge, UsageBar } from '../../components';
import { formatCount, formatDuration, formatShare, formatWord, plural } from '../../text/format';

export function PoolsPage() {
  return (
    <Page
      title="Pools"
      subtitle="Limits that the steps of all runs share. An idle pool is listed only if an applied workflow file names it."
    >
      <PagedTable
        label="Pools"
        path="/api/v1/pools"
        params={{ query: { idle: true } }}
        everyMillis={5000}
        rowKey={(pool) => pool.name}
        rowLink={(pool) => path`/pools/${pool.name}`}
        columns={[
          { header: 'Pool', cell: (pool) => pool.name },
          {
            header: 'Limit',
            cell: ({ slots, intervalMillis }) =>
              slots === undefined ? `a start every ${formatDuration(intervalMillis)}` : plural(slots, 'slot'),
          },
          {
            header: 'In use',
            cell: ({ slots, holding }) =>
              slots === undefined ? undefined : (
                <UsageBar used={holding} total={slots} text={formatShare(holding, slots)} tone="busy" />
              ),
          },
          { header: 'Waiting', cell: (pool) => formatCount(pool.waiting), numeric: true },
          { header: 'Workflows', cell: (pool) => pool.workflows.join(', '), grow: true, wideOnly: true },
        ]}
        empty={
          <Empty title="No pools" command="pool: {name: db, slots: 4}">
            Give a step a pool to limit how many use a database or an API at once.
          </Empty>
        }
      />
    </Page>
  );
}

export function PoolPage({ name }: { name: string }) {
  return (
    <Page
      title={name}
      parents={[{ label: 'Pools', to: '/pools' }]}
      subtitle="The steps that hold a slot, and then those that wait."
    >
      <PagedTable
        label="Steps"
        path="/api/v1/pools/{name}/steps"
        params={{ path: { name } }}
        everyMillis={5000}
        rowLink={(use) => path`/runs/${use.run}`}
        columns={[
          { header: 'Run', cell: (use) => use.run },
          { header: 'Step', cell: (use) => use.step ?? 'The whole run', grow: true },
          {
            header: 'State',
            cell: ({ state }) => <StateBadge state={state} tone={state === 'holding' ? 'busy' : 'warn'} />,
          },
          { header: 'Key', cell: (use) => use.key, wideOnly: true },
          { header: 'Priority', cell: (use) => formatWord(use.priority), wideOnly: true },
          { header: 'Time', cell: (use) => <Elapsed from={use.since} />, numeric: true },
        ]}
        empty={<Empty title="No step uses this pool now" />}
      />
    </Page>
  );
}
