import type { Schemas } from '../../api/client';
import { Link, path } from '../../app/router';
import { Ago, StateBadge, Tag } from '../../components';
import { workflowLink } from '../runs/run';
import { PauseButton, TriggerState, type Trigger } from '../triggers/parts';
import { nextTrigger } from '../triggers/schedule';

export type Workflow = Schemas['RegisteredWorkflow'];

/** Each label links to the workflows that have it. */
export function Labels({ workflow }: { workflow: Workflow }) {
  return (
    <span className="row labels">
      {Object.entries(workflow.labels)
        .map((entry) => entry.join('='))
        .map((label) => (
          <Link key={label} to={path`/workflows?label=${label}`}>
            <Tag>{label}</Tag>
          </Link>
        ))}
    </span>
  );
}

export function LastRun({ run }: { run: Schemas['WorkflowActivity']['runs'][number] }) {
  return (
    <>
      <Link to={path`/runs/${run.id}`} title={run.id}>
        <StateBadge state={run.state} />
      </Link>{' '}
      <span className="muted wide-only">
        <Ago time={run.startedAt} />
      </span>
    </>
  );
}

/** Pauses or resumes a workflow's only trigger. Several get a link, because some may be meant to stay paused. */
export function TriggerSwitch({ triggers, small }: { triggers: Trigger[]; small?: boolean }) {
  const [first] = triggers;
  if (!first) return null;
  if (triggers.length === 1) return <PauseButton trigger={first} small={small} withNoun />;
  return (
    <Link className={small ? 'button small' : 'button'} to={`${workflowLink(first.workflow)}?tab=triggers`}>
      {triggers.length} triggers
    </Link>
  );
}

/** The next time of any of these triggers, unless one has a problem or all are paused. */
export function NextRun({ triggers }: { triggers: Trigger[] }) {
  const trigger = nextTrigger(triggers);
  if (trigger?.paused || trigger?.problem) return <TriggerState trigger={trigger} />;
  const next = trigger?.nextTimes[0];
  return next ? <Ago time={next} /> : <span className="muted">{trigger ? 'on an event' : 'by hand'}</span>;
}
