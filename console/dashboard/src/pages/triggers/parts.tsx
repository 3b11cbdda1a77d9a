import { api, type Schemas } from '../../api/client';
import { path } from '../../app/paths';
import { Link } from '../../app/router';
import { ActionButton, StateBadge } from '../../components';
import { describeSource } from './schedule';

export type Trigger = Schemas['Trigger'];

export function TriggerState({ trigger }: { trigger: Trigger }) {
  if (trigger.paused) return <StateBadge state="paused" />;
  if (trigger.behind) return <StateBadge state="behind" tone="bad" />;
  return trigger.problem ? <StateBadge state="problem" tone="bad" /> : <StateBadge state="active" tone="good" />;
}

/** The schedule or event of a trigger. The tooltip has the cron expression. */
export function TriggerSource({ trigger }: { trigger: Trigger }) {
  return <span title={trigger.source}>{describeSource(trigger)}</span>;
}

interface PauseButtonProps {
  trigger: Trigger;
  small?: boolean;
  /** Adds "trigger" to the label, where a user could expect the button to pause runs. */
  withNoun?: boolean;
}

export function PauseButton({ trigger: { name, paused }, small, withNoun }: PauseButtonProps) {
  const route = paused ? '/api/v1/triggers/{name}/resume' : '/api/v1/triggers/{name}/pause';
  return (
    <ActionButton
      label={(paused ? 'Resume' : 'Pause') + (withNoun ? ' trigger' : '')}
      role="runner"
      small={small}
      action={() => api.POST(route, { params: { path: { name } } })}
    />
  );
}

/** The run that a firing has started, or that was in its way. */
export function FiredRun({ firing: { run, outcome } }: { firing: Schemas['Firing'] }) {
  if (!run) return null;
  return (
    <span className="nowrap">
      {(outcome === 'QUEUED' || outcome === 'SKIPPED') && 'behind '}
      <Link to={path`/runs/${run}`}>{run}</Link>
    </span>
  );
}
