import { api } from '../../api/client';
import { navigate } from '../../app/router';
import { ActionButton } from '../../components';
import { confirmed } from './confirmed';
import type { RunDetails } from './run';
import { SignalButton } from './Signals';

/** The buttons for the requests that the run's state allows. */
export function RunActions({ details: { run, actions } }: { details: RunDetails }) {
  const params = { path: { id: run.id } };
  const hasNewerCode = actions.includes('retryLatest');
  async function remove() {
    await api.DELETE('/api/v1/runs/{id}', { params });
    navigate({ workflow: '/runs', sweep: '/sweeps', training: '/training' }[run.kind]);
  }
  return (
    <>
      {actions.includes('retry') && hasNewerCode && (
        <ActionButton
          label="Retry with new code"
          role="runner"
          primary
          action={() =>
            confirmed(api.POST('/api/v1/runs/{id}/retry', { params: { ...params, query: { latest: true } } }))
          }
        />
      )}
      {actions.includes('retry') && (
        <ActionButton
          label={hasNewerCode ? 'Retry with old code' : 'Retry'}
          role="runner"
          primary={!hasNewerCode}
          action={() => confirmed(api.POST('/api/v1/runs/{id}/retry', { params }))}
        />
      )}
      {actions.includes('resume') && (
        <ActionButton
          label="Resume"
          role="runner"
          primary
          action={() => confirmed(api.POST('/api/v1/runs/{id}/resume', { params }))}
        />
      )}
      {actions.includes('signal') && run.kind === 'workflow' && <SignalButton id={run.id} />}
      {actions.includes('pause') && (
        <ActionButton
          label="Pause"
          role="runner"
          action={() => confirmed(api.POST('/api/v1/runs/{id}/pause', { params }))}
        />
      )}
      {actions.includes('cancel') && (
        <ActionButton
          label="Cancel run"
          role="runner"
          danger
          action={() => confirmed(api.POST('/api/v1/runs/{id}/cancel', { params }))}
          confirm={{
            title: `Cancel ${run.id}?`,
            body:
              run.kind === 'workflow'
                ? 'Running tasks are interrupted. If the workflow has steps for undo or cleanup, they still run.'
                : 'Its work stops within a few seconds.',
          }}
        />
      )}
      {actions.includes('kill') && (
        <ActionButton
          label="Kill"
          role="runner"
          danger
          action={() => confirmed(api.POST('/api/v1/runs/{id}/kill', { params }))}
          confirm={{ title: `Kill ${run.id}?`, body: 'The run ends at once. Nothing is undone or cleaned up.' }}
        />
      )}
      {actions.includes('delete') && (
        <ActionButton
          label="Delete"
          role="runner"
          danger
          action={remove}
          done={`Run ${run.id} is deleted.`}
          confirm={{
            title: `Delete ${run.id}?`,
            body:
              run.kind === 'workflow'
                ? 'Its results and logs, and the sweeps and training runs of its steps, are deleted for good.'
                : 'Its reports, and the checkpoints that are saved with it, are deleted for good.',
          }}
        />
      )}
    </>
  );
}
