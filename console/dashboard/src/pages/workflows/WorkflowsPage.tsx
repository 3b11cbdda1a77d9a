import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { address, Link, path } from '../../app/router';
import { useSession } from '../../app/session';
import { Empty, Page, PagedTable, toneOf } from '../../components';
import { formatDateTime, formatDuration, plural } from '../../text/format';
import { formatVersion, ON_REGISTRATION, RUN_STATES, workflowLink } from '../runs/run';
import { TriggerSource, type Trigger } from '../triggers/parts';
import { nextTrigger } from '../triggers/schedule';
import { median } from './grid';
import { Labels, LastRun, NextRun, TriggerSwitch, type Workflow } from './parts';

const MAX_PROJECTS = 10;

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
          {
            header: 'Workflow',
            cell: ({ workflow }) => workflow.name,
            details: ({ workflow }) => <Summary workflow={workflow} />,
            grow: true,
            wrap: true,
          },
          {
            header: 'Last run',
            cell: ({ runs: [last] }) => last && <LastRun run={last} />,
          },
          { header: 'Recent runs', cell: ({ runs }) => <RecentRuns runs={runs} />, wideOnly: true },
          {
            header: 'Next run',
            cell: ({ triggers }) => <NextRun triggers={triggers} />,
            details: ({ triggers }) => <Schedule trigger={nextTrigger(triggers)} />,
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
            Apply a folder of workflow files, or call mobula.register in Python or Workflows.register in Java.
            <OtherProjects />
          </Empty>
        }
      />
    </Page>
  );
}

function OtherProjects() {
  const { project } = useSession();
  const known = useGet('/api/v1/projects', { query: { limit: MAX_PROJECTS } }, { until: () => true }).data;
  const others = known?.items.filter(({ name }) => name !== project) ?? [];
  if (others.length === 0) return null;
  return (
    <>
      <br />
      This list is for the project “{project}”. Other projects:{' '}
      {others.map(({ name }, index) => (
        <span key={name}>
          {index > 0 && ', '}
          <a href={address('/workflows', name)}>{name}</a>
        </span>
      ))}
      {known?.nextCursor ? ', …' : '.'}
    </>
  );
}

function Schedule({ trigger }: { trigger?: Trigger }) {
  return (
    trigger && (
      <div className="workflow-schedule muted truncate wide-only">
        <TriggerSource trigger={trigger} />
      </div>
    )
  );
}

function Summary({ workflow }: { workflow: Workflow }) {
  const owners = workflow.owners.join(', ');
  return (
    <div className="workflow-summary wide-only">
      <div className="muted truncate" title={workflow.description}>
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
  const usual = median(runs.flatMap((run) => run.durationMillis ?? [])) || 1;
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
          <i style={{ height: `${Math.min(100, (60 * (durationMillis ?? usual)) / usual)}%` }} />
        </Link>
      ))}
    </div>
  );
}
