import { api } from '../../api/client';
import { toApiError } from '../../api/error';
import { get } from '../../api/useGet';
import { Link, path } from '../../app/router';
import { ActionButton, toast } from '../../components';
import { plural } from '../../text/format';

const MAX_REASONS = 5;

async function retry(id: string, withNewest: boolean): Promise<void> {
  const { run, actions } = await get('/api/v1/runs/{id}', { path: { id } });
  if (!actions.includes('retry'))
    throw new Error(`its state is ${run.state}, and only failed or cancelled workflows are retried.`);
  const latest = withNewest && actions.includes('retryLatest');
  await api.POST('/api/v1/runs/{id}/retry', { params: { path: { id }, query: { latest } } });
}

/** The buttons for the selected runs. Runs that refuse a retry stay selected. */
export function SelectedRuns({ ids, onChange }: { ids: string[]; onChange: (ids: string[]) => void }) {
  async function retryAll(form: FormData) {
    const refused = new Map<string, string>();
    for (const id of ids)
      await retry(id, form.has('latest')).catch((error: unknown) =>
        refused.set(id, `${id}: ${toApiError(error).message}`),
      );
    onChange([...refused.keys()]);
    const outcome = `Retried ${plural(ids.length - refused.size, 'run')}`;
    if (refused.size > 0)
      throw new Error(`${outcome}, and not ${refused.size}. ${[...refused.values()].slice(0, MAX_REASONS).join(' ')}`);
    toast('good', `${outcome}.`);
  }

  const question = (
    <>
      <p>Each run continues from its failed steps, and keeps its other results.</p>
      <p className="muted">{ids.join(', ')}</p>
      <label className="row">
        <input type="checkbox" name="latest" defaultChecked /> Use the newest code that is registered
      </label>
    </>
  );
  const [one = '', other = ''] = ids;
  return (
    <div className="row selection">
      <button type="button" className="button quiet" onClick={() => onChange([])}>
        Unselect {ids.length}
      </button>
      {ids.length === 2 && (
        <Link className="button" to={path`/runs/${one}/compare/${other}`}>
          Compare
        </Link>
      )}
      <ActionButton
        label="Retry"
        role="runner"
        primary
        action={retryAll}
        confirm={{ title: `Retry ${plural(ids.length, 'run')}?`, body: question }}
      />
    </div>
  );
}
