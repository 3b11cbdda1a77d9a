import { useGet } from '../../api/useGet';
import { Card, Empty, Facts, Notice, Page, Tabs, Tag } from '../../components';
import { formatVersion, ON_REGISTRATION, RUN_STATES } from '../runs/run';
import { RunTable } from '../runs/RunTable';
import { StartButton } from '../runs/StartButton';
import { TriggerSource, type Trigger } from '../triggers/parts';
import { TriggerTable } from '../triggers/TriggersPage';
import { BackfillButton, Backfills } from './Backfills';
import { Month } from './Month';
import { Labels, LastRun, NextRun, TriggerSwitch } from './parts';
import { Source, VersionGraph } from './Source';
import { Versions } from './Versions';

const sources = (triggers: Trigger[] = []) =>
  triggers.length > 0 &&
  triggers.map((trigger) => (
    <div key={trigger.name}>
      <TriggerSource trigger={trigger} />
    </div>
  ));

export function WorkflowPage({ name }: { name: string }) {
  const { data, error } = useGet('/api/v1/workflows/{name}', { path: { name } }, ON_REGISTRATION);
  const isUnregistered = error?.status === 404;
  const workflow = isUnregistered ? undefined : data;
  const triggers = useGet('/api/v1/triggers', { query: { workflow: name, limit: 1000 } }, { everyMillis: 10_000 }).data
    ?.items;
  const last = useGet('/api/v1/runs', { query: { workflow: name, limit: 1 } }).data?.items[0];
  const code = workflow?.version === undefined ? undefined : { name, current: workflow.version };
  return (
    <Page
      title={name}
      parents={[{ label: 'Workflows', to: '/workflows' }]}
      badge={code && <Tag>{formatVersion(code.current)}</Tag>}
      subtitle={
        isUnregistered ? 'This workflow is not registered, so only a program can start it.' : workflow?.description
      }
      actions={
        workflow?.startable &&
        triggers && (
          <>
            <TriggerSwitch triggers={triggers} />
            <BackfillButton workflow={name} triggers={triggers} />
            <StartButton only={name} primary />
          </>
        )
      }
    >
      {error && !isUnregistered && !error.unanswered && <Notice tone="bad">{error.message}</Notice>}
      {workflow && (
        <Card>
          <Facts
            facts={{
              Starts: sources(triggers?.filter((trigger) => !trigger.paused)),
              Paused: sources(triggers?.filter((trigger) => trigger.paused)),
              'Last run': last && <LastRun run={last} />,
              'Next run': triggers && <NextRun triggers={triggers} />,
              Owners: workflow.owners.join(', '),
              Labels: Object.keys(workflow.labels).length > 0 && <Labels workflow={workflow} />,
              'Applied from': workflow.source,
            }}
          />
        </Card>
      )}
      <Tabs
        tabs={[
          { id: 'grid', label: 'Grid', content: <Month name={name} /> },
          {
            id: 'runs',
            label: 'Runs',
            content: (
              <RunTable
                workflow={name}
                filters={[{ name: 'state', label: 'State', choices: RUN_STATES }]}
                empty={<Empty title="No runs yet" />}
              />
            ),
          },
          code && { id: 'graph', label: 'Graph', content: <VersionGraph {...code} /> },
          code && { id: 'source', label: 'Source', content: <Source {...code} /> },
          code && { id: 'versions', label: 'Versions', content: <Versions {...code} /> },
          { id: 'triggers', label: 'Triggers', count: triggers?.length, content: <TriggerTable workflow={name} /> },
          { id: 'backfills', label: 'Backfills', content: <Backfills workflow={name} /> },
        ]}
      />
    </Page>
  );
}
