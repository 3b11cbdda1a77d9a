import { api, body, type Schemas } from '../../api/client';
import { navigate, path } from '../../app/router';
import { ActionButton } from '../../components';
import { confirmed } from './confirmed';
import { textField, type RunDetails } from './run';

/** The buttons for the requests that the states of a step and of its run allow. */
export function StepActions({ details: { run, actions }, step }: { details: RunDetails; step: Schemas['Step'] }) {
  const params = { path: { id: run.id } };
  const from = (form: FormData) => ({ from: step.path, latest: form.has('latest') });
  const retry = (form: FormData) =>
    confirmed(api.POST('/api/v1/runs/{id}/retry', { params: { ...params, query: from(form) } }));
  async function replay(form: FormData) {
    const started = await body(api.POST('/api/v1/runs/{id}/replay', { params, body: from(form) }));
    navigate(path`/runs/${started.id}`);
  }
  const withChoiceOfCode = (text: string) => (
    <>
      <p>{text}</p>
      {actions.includes('retryLatest') && (
        <label className="row">
          <input type="checkbox" name="latest" defaultChecked /> Use the newer code that is registered
        </label>
      )}
    </>
  );
  return (
    <>
      {step.state === 'retrying' && run.state === 'running' && <RunNowButton id={run.id} step={step.path} />}
      {actions.includes('retryFrom') && (
        <>
          <ActionButton
            label="Run again from here"
            role="runner"
            action={retry}
            confirm={{
              title: `Run again from ${step.path}?`,
              body: withChoiceOfCode(
                'This step runs again, with all steps within it and after it. The other results are kept.',
              ),
            }}
          />
          <ActionButton
            label="Replay as a new run"
            role="runner"
            action={replay}
            confirm={{
              title: `Replay from ${step.path}?`,
              body: withChoiceOfCode(
                `A new run takes the results before this step, and runs the rest. ${run.id} stays as it is.`,
              ),
            }}
          />
        </>
      )}
      {actions.includes('retry') && (step.state === 'failed' || step.state === 'cancelled') && (
        <MarkButton id={run.id} step={step.path} />
      )}
    </>
  );
}

function MarkButton({ id, step }: { id: string; step: string }) {
  const mark = (form: FormData) =>
    confirmed(
      api.POST('/api/v1/runs/{id}/mark', {
        params: { path: { id } },
        body: { step, as: form.get('as') === 'done' ? 'done' : 'skipped', reason: textField(form, 'reason') },
      }),
    );
  const fields = (
    <>
      <p>
        The run continues without running this step again, and retries its other failed steps. A marked step has no
        result for later steps to read.
      </p>
      <label className="field">
        Mark it as
        <select name="as">
          <option value="done">Done: later steps run</option>
          <option value="skipped">Skipped: as if its condition were false</option>
        </select>
      </label>
      <label className="field">
        Reason, for the audit log
        <input name="reason" maxLength={200} autoComplete="off" required />
      </label>
    </>
  );
  return <ActionButton label="Mark" role="runner" action={mark} confirm={{ title: `Mark ${step}`, body: fields }} />;
}

/** Ends the pause before the next attempt. `step` is a path, or the name of several steps. */
export function RunNowButton({ id, step }: { id: string; step: string }) {
  return (
    <ActionButton
      label="Run now"
      role="runner"
      action={() => confirmed(api.POST('/api/v1/runs/{id}/retry-now', { params: { path: { id }, query: { step } } }))}
    />
  );
}
