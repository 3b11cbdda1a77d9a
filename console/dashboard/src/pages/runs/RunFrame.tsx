import type { ReactNode } from 'react';
import { useGet } from '../../api/useGet';
import { Link, path } from '../../app/router';
import { Ago, Loaded, Page, StateBadge } from '../../components';
import { formatDuration, plural } from '../../text/format';
import { formatRunDate, hasEnded, runLink, workflowLink, type Run, type RunDetails } from './run';
import { RunActions } from './RunActions';
import './runs.css';

interface RunFrameProps {
  id: string;
  /** The list above the page. */
  list?: { label: string; to: string };
  /** Buttons before those that steer the run. */
  actions?: (details: RunDetails) => ReactNode;
  children: (details: RunDetails) => ReactNode;
}

/** The heading of a page about a run of any kind: its state, its times and the buttons that steer it. */
export function RunFrame({ id, list = { label: 'Runs', to: '/runs' }, actions, children }: RunFrameProps) {
  const polled = useGet('/api/v1/runs/{id}', { path: { id } });
  const details = polled.data;
  return (
    <Page
      title={id}
      parents={
        details?.run.kind === 'workflow'
          ? [list, { label: details.run.workflow, to: workflowLink(details.run.workflow) }]
          : [list]
      }
      badge={details && <StateBadge state={details.run.state} />}
      subtitle={details && <Summary details={details} isJournal={list.to === '/runs'} />}
      actions={
        details && (
          <>
            {actions?.(details)}
            <RunActions details={details} />
          </>
        )
      }
    >
      <Loaded of={polled}>{children}</Loaded>
    </Page>
  );
}

function Starter({ workflow, kind, name }: { workflow: string } & NonNullable<Run['startedBy']>) {
  const links = {
    trigger: path`/triggers/${name}`,
    backfill: `${workflowLink(workflow)}?tab=backfills`,
    run: path`/runs/${name}`,
  };
  return (
    <>
      {' '}
      by {kind !== 'backfill' && kind} <Link to={links[kind]}>{name}</Link>
    </>
  );
}

function Summary({ details, isJournal }: { details: RunDetails; isJournal: boolean }) {
  const { run, retries, replayOf, hasSweep } = details;
  const kind = hasSweep ? 'sweep' : run.kind;
  const ended = hasEnded(run.state);
  return (
    <div className="run-summary">
      <span>
        Started <Ago time={run.startedAt} />
        {run.startedBy && !replayOf && <Starter workflow={run.workflow} {...run.startedBy} />}
      </span>
      {ended && <span>ended after {formatDuration(run.durationMillis)}</span>}
      {retries > 0 && <span>continued {plural(retries, 'time')} after an end</span>}
      {run.date && <span title={run.date}>for {formatRunDate(run.date)}</span>}
      {run.version !== undefined && (
        <span>
          <Link to={`${workflowLink(run.workflow)}?tab=source&version=${run.version}`}>version {run.version}</Link>
        </span>
      )}
      {replayOf && (
        <span>
          replay of {replayOf.exists ? <Link to={path`/runs/${replayOf.run}`}>{replayOf.run}</Link> : replayOf.run} from{' '}
          {replayOf.from}
        </span>
      )}
      {run.key && !run.date && !run.parent && !run.startedBy && <span className="wrap">key {run.key}</span>}
      {run.parent && (
        <span>
          part of <Link to={path`/runs/${run.parent}`}>{run.parent}</Link>
        </span>
      )}
      {kind !== 'workflow' && (
        <span>
          {isJournal ? (
            <Link to={runLink({ id: run.id, kind })}>
              {kind === 'sweep' ? 'Trials and curves' : 'Metrics and checkpoints'}
            </Link>
          ) : (
            <Link to={path`/runs/${run.id}`}>History of the run</Link>
          )}
        </span>
      )}
    </div>
  );
}
