import { Link, path } from '../../app/router';
import { Ago, Empty, Page, PagedTable } from '../../components';
import { workflowLink } from '../runs/run';
import { PauseButton, TriggerSource, TriggerState } from './parts';
import { scheduledTime } from './schedule';

export function TriggersPage() {
  return (
    <Page title="Triggers" subtitle="Schedules, webhooks, files and other runs that start workflows.">
      <TriggerTable />
    </Page>
  );
}

/** All triggers, or those of one workflow. */
export function TriggerTable({ workflow }: { workflow?: string }) {
  return (
    <PagedTable
      label="Triggers"
      path="/api/v1/triggers"
      params={{ query: { workflow } }}
      everyMillis={5_000}
      rowKey={(trigger) => trigger.name}
      rowLink={(trigger) => path`/triggers/${trigger.name}`}
      columns={[
        { header: 'Name', wrap: true, cell: (trigger) => trigger.name },
        { header: 'State', cell: (trigger) => <TriggerState trigger={trigger} /> },
        { header: 'Queued', wideOnly: true, cell: (trigger) => trigger.waiting || null },
        !workflow && {
          header: 'Workflow',
          wrap: true,
          wideOnly: true,
          cell: (trigger) => <Link to={workflowLink(trigger.workflow)}>{trigger.workflow}</Link>,
        },
        { header: 'Fires on', wrap: true, cell: (trigger) => <TriggerSource trigger={trigger} /> },
        {
          header: 'Next',
          wideOnly: true,
          cell: (trigger) => trigger.nextTimes[0] && scheduledTime(trigger.nextTimes[0], trigger),
        },
        { header: 'Last', wideOnly: true, cell: (trigger) => <Ago time={trigger.history[0]?.time} /> },
        { header: 'Action', numeric: true, cell: (trigger) => <PauseButton trigger={trigger} small /> },
      ]}
      empty={
        <Empty title="No triggers" command="mobula apply nightly.yaml">
          Declare them in a workflow file, or call mobula.schedule in Python or Triggers.set in Java.
        </Empty>
      }
    />
  );
}
