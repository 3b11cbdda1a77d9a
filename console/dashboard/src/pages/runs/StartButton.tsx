import { useState } from 'react';
import { api, body, type Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { navigate, path } from '../../app/router';
import { ActionButton } from '../../components';
import { jsonField, textField } from './run';

type Workflow = Schemas['RegisteredWorkflow'];

async function start(form: FormData): Promise<void> {
  const input = jsonField(form, 'input');
  const key = textField(form, 'key');
  const run = await body(
    api.POST('/api/v1/workflows/{name}/runs', {
      params: { path: { name: textField(form, 'workflow') } },
      body: {},
      bodySerializer: () => `{${key && `"key":${JSON.stringify(key)},`}"input":${input}}`,
    }),
  );
  navigate(path`/runs/${run.id}`);
}

/** Starts a registered workflow. With `only`, it offers that workflow, and is hidden unless it is registered. */
export function StartButton({ only }: { only?: string }) {
  const all = useGet('/api/v1/workflows', { query: { limit: 1000 } }).data?.items ?? [];
  const workflows = all.filter((workflow) => workflow.startable && (!only || workflow.name === only));
  if (only && workflows.length === 0) return null;
  return (
    <ActionButton
      label={only ? 'New run' : 'Start a run'}
      role="runner"
      primary={!only}
      action={start}
      confirm={{ title: 'Start a run', body: <StartFields workflows={workflows} /> }}
      disabledBecause={
        workflows.length === 0
          ? 'No workflow can be started. A program offers one with Workflows.on(mobula).register(workflow).'
          : undefined
      }
    />
  );
}

function StartFields({ workflows }: { workflows: Workflow[] }) {
  const [name, setName] = useState(workflows[0]?.name);
  const workflow = workflows.find((other) => other.name === name);
  const example = workflow && JSON.stringify(JSON.parse(workflow.exampleInput), null, 2);
  return (
    <>
      <label className="field">
        Workflow
        <select name="workflow" value={name} onChange={(event) => setName(event.target.value)}>
          {workflows.map((other) => (
            <option key={other.name}>{other.name}</option>
          ))}
        </select>
      </label>
      {workflow && workflow.inputType !== 'java.lang.Void' && (
        <label className="field" key={name}>
          Input as JSON
          <textarea
            name="input"
            rows={Math.min(14, (example?.split('\n').length ?? 0) + 1)}
            defaultValue={example}
            spellCheck={false}
            required
          />
          <span className="muted wrap">{workflow.inputType}</span>
        </label>
      )}
      <label className="field">
        Key (optional)
        <input name="key" maxLength={200} autoComplete="off" />
        <span className="muted">A second start with the same key opens the first run.</span>
      </label>
    </>
  );
}
