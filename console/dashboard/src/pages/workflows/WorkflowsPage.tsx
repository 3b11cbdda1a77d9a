import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Link, path } from '../../app/router';
import { Empty, Page, PagedTable, toneOf } from '../../components';
import { formatDateTime, formatDuration, plural } from '../../text/format';
import { formatVersion, ON_REGISTRATION, RUN_STATES, workflowLink } from '../runs/run';
import { TriggerSources } from '../triggers/parts';
import { Labels, LastRun, NextRun, TriggerSwitch, type Workflow } from './parts';

const asChoices = (values: string[] = []) => values.map((value) => ({ value, label: value }));

export function WorkflowsPage() {
  const all = useGet('/api/v1/workflow-overview', { query: { limit: 1 } }, ON_REGISTRATION).data;
  return (
    <Page title="Workflows" subtitle={all && plural(all.total, 'registered workflow')}>
      <PagedTable
        label="Workflows"
        path="/api/v1/workflow-overview"
        params={{}}
        everyMillis={5000}
        filters={[
          { name: 'text', label: 'Name or description' },
          { name: 'state', label: 'Last run', choices: RUN_STATES },
          { name: 'label', label: 'Label', choices: asChoices(all?.labels) },
          { name: 'owner', label: 'Owner', choices: asChoices(all?.owners) },
        ]}
        rowKey={({ workflow }) => workflow.name}
        rowLink={({ workflow }) => workflowLink(workflow.name)}
        columns={[
          { header: 'Workflow', cell: ({ workflow }) => workflow.name },
          {
            header: 'Description',
            cell: ({ workflow }) => <Summary workflow={workflow} />,
            grow: true,
            wideOnly: true,
          },
          {
            header: 'Last run',
            cell: ({ runs: [last] }) => last && <LastRun run={last} />,
          },
          { header: 'Recent runs', cell: ({ runs }) => <RecentRuns runs={runs} />, wideOnly: true },
          {
            header: 'Next run',
            cell: ({ triggers }) => (
              <>
                <NextRun triggers={triggers} />
                <div className="workflow-schedule muted truncate wide-only">
                  <TriggerSources triggers={triggers} />
                </div>
              </>
            ),
          },
          { header: 'Version', cell: ({ workflow }) => formatVersion(workflow.version), wideOnly: true },
          {
            header: 'Action',
            cell: ({ triggers }) => <TriggerSwitch triggers={triggers} small />,
            numeric: true,
            wideOnly: true,
          },
        ]}
        empty={
          <Empty title="No workflow is registered" command="mobula apply pipelines">
            Apply a folder of workflow files, or call Workflows.register in a program.
          </Empty>
        }
      />
    </Page>
  );
}

function Summary({ workflow }: { workflow: Workflow }) {
  const owners = workflow.owners.join(', ');
  return (
    <div className="workflow-summary">
      <div className="truncate" title={workflow.description}>
        {workflow.description}
      </div>
      <div className="row">
        {Object.keys(workflow.labels).length > 0 && <Labels workflow={workflow} />}
        {owners && (
          <span className="muted truncate" title={owners}>
            Owned by {owners}
          </span>
        )}
      </div>
    </div>
  );
}

function RecentRuns({ runs }: Pick<Schemas['WorkflowActivity'], 'runs'>) {
  // The duration of a retried run includes the wait for its retry, so the median sets the scale.
  const durations = runs.flatMap((run) => run.durationMillis ?? []).sort((a, b) => a - b);
  const median = durations[Math.floor(durations.length / 2)] || 1;
  return (
    <div className="recent-runs">
      {[...runs].reverse().map(({ id, state, startedAt, durationMillis }) => (
        <Link
          key={id}
          className={`run-bar tone-${toneOf(state)}`}
          to={path`/runs/${id}`}
          tabIndex={-1}
          title={[id, formatDateTime(startedAt), state, formatDuration(durationMillis)].join(' · ')}
        >
          <i style={{ height: `${Math.min(100, (60 * (durationMillis ?? median)) / median)}%` }} />
        </Link>
      ))}
    </div>
  );
}
