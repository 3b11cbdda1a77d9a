import { api } from '../../api/client';
import { useGet } from '../../api/useGet';
import { Link } from '../../app/router';
import { ActionButton, Ago, Card, Empty, Facts, Loaded, Notice, Page, StateBadge, Table } from '../../components';
import { workflowLink } from '../runs/run';
import { FiredRun, PauseButton, TriggerState, type Trigger } from './parts';
import { scheduledTime } from './schedule';

export function TriggerPage({ name }: { name: string }) {
  const trigger = useGet('/api/v1/triggers/{name}', { path: { name } });
  return (
    <Page
      title={name}
      parents={[{ label: 'Triggers', to: '/triggers' }]}
      actions={trigger.data && <Actions trigger={trigger.data} />}
    >
      <Loaded of={trigger}>{(found) => <Details trigger={found} />}</Loaded>
    </Page>
  );
}

function Actions({ trigger }: { trigger: Trigger }) {
  const { name, workflow } = trigger;
  const request = { params: { path: { name } } };
  return (
    <>
      <ActionButton
        label="Fire"
        role="runner"
        confirm={{
          title: `Fire ${name}?`,
          body: `This starts a run of ${workflow}. If the trigger's latest run has not ended, its option “overlap” decides what happens.`,
        }}
        action={() => api.POST('/api/v1/triggers/{name}/fire', request)}
      />
      <PauseButton trigger={trigger} />
    </>
  );
}

function Details({ trigger }: { trigger: Trigger }) {
  return (
    <>
      {trigger.problem && <Notice tone="bad">{trigger.problem}.</Notice>}
      <Card title="Details">
        <Facts
          facts={{
            State: <TriggerState trigger={trigger} />,
            'Fires on': trigger.source,
            Workflow: <Link to={workflowLink(trigger.workflow)}>{trigger.workflow}</Link>,
            Input: trigger.input,
            Options: trigger.options,
            Queued: trigger.waiting,
          }}
        />
      </Card>
      <Card flush title="Latest firings">
        <Table
          label="Latest firings"
          rows={trigger.history}
          columns={[
            { header: 'Fired', cell: (firing) => <Ago time={firing.time} /> },
            { header: 'Cause', grow: true, cell: (firing) => firing.cause },
            { header: 'Outcome', cell: (firing) => <StateBadge state={firing.outcome} /> },
            { header: 'Run', cell: (firing) => <FiredRun firing={firing} /> },
          ]}
          empty={<Empty title="It has not fired yet" />}
        />
      </Card>
      {trigger.nextTimes.length > 0 && (
        <Card flush title="Next times">
          <Table
            label="Next times"
            rows={trigger.nextTimes}
            columns={[{ header: 'Time', grow: true, cell: (time) => scheduledTime(time, trigger) }]}
          />
        </Card>
      )}
    </>
  );
}
