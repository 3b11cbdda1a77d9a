import { useState } from 'react';
import { api, body, type Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { usePoll } from '../../api/usePoll';
import { Link, setQuery } from '../../app/router';
import { ActionButton, Ago, Code, Empty, Loaded, PagedTable, StateBadge, StateBar } from '../../components';
import { formatShare } from '../../text/format';
import { formJson, withRawField, type Field } from '../runs/formValue';
import { ON_REGISTRATION, textField, workflowLink } from '../runs/run';
import { ValueForm } from '../runs/ValueForm';
import type { Trigger } from '../triggers/parts';
import { describeItems, describeSource } from '../triggers/schedule';

/** The note of a failed backfill ends with advice for the command line. This page has its own way. */
function describeNote({ state, note, total, succeeded, failed, leftOut }: Schemas['Backfill']): string {
  if (state !== 'FAILED' || failed === 0) return note;
  const stop = succeeded + failed + leftOut < total ? 'It has stopped early, because runs have failed. ' : '';
  return `Later retries of failed runs change neither the state nor the counts. ${stop}To repeat the failed dates, start a backfill for “Missing and failed ones”.`;
}

export function Backfills({ workflow }: { workflow: string }) {
  return (
    <PagedTable
      label="Backfills"
      path="/api/v1/backfills"
      params={{ query: { workflow } }}
      rowKey={({ id }) => id}
      columns={[
        { header: 'Backfill', cell: ({ id }) => id },
        { header: 'State', cell: ({ state }) => <StateBadge state={state} /> },
        {
          header: 'Dates',
          cell: (backfill) => (
            <>
              {describeItems(backfill)}
              <div className="muted">{describeNote(backfill)}</div>
            </>
          ),
          grow: true,
          wrap: true,
        },
        {
          header: 'Progress',
          width: 110,
          wideOnly: true,
          cell: ({ succeeded, leftOut, failed, running, total }) => (
            <StateBar
              total={total}
              parts={Object.entries({ succeeded, skipped: leftOut, failed, running: running.length }).map(
                ([state, count]) => ({ state, count }),
              )}
            />
          ),
        },
        {
          header: 'Ended',
          cell: ({ succeeded, failed, leftOut, total }) => formatShare(succeeded + failed + leftOut, total),
          numeric: true,
        },
        {
          header: 'Failed',
          cell: ({ failed }) =>
            failed > 0 ? (
              <Link to={`${workflowLink(workflow)}?tab=runs&state=failed`} title="All failed runs of this workflow">
                {failed}
              </Link>
            ) : undefined,
          numeric: true,
        },
        { header: 'Started', cell: ({ started }) => <Ago time={started} />, wideOnly: true },
        {
          header: 'Action',
          numeric: true,
          cell: ({ id, state }) =>
            state === 'RUNNING' && (
              <ActionButton
                label="Cancel backfill"
                role="runner"
                small
                danger
                action={() => api.POST('/api/v1/backfills/{id}/cancel', { params: { path: { id } } })}
                confirm={{ title: `Cancel ${id}?`, body: 'It starts no more runs. The running ones continue.' }}
              />
            ),
        },
      ]}
      empty={<Empty title="No backfills">A backfill starts a run for each past date in a range.</Empty>}
    />
  );
}

function request(form: FormData, input: Field) {
  const settings = {
    name: textField(form, 'name'),
    from: textField(form, 'from'),
    to: textField(form, 'to'),
    only: textField(form, 'only') as Schemas['BackfillRequest']['only'],
    concurrency: Number(form.get('concurrency')),
    newestFirst: form.has('newestFirst'),
  };
  const json = form.has('hasInput') ? withRawField(settings, 'input', formJson(input, form)) : JSON.stringify(settings);
  return { body: settings, bodySerializer: () => json };
}

export function BackfillButton({ workflow, triggers }: { workflow: string; triggers: Trigger[] }) {
  const input = useGet('/api/v1/workflows/{name}/form', { path: { name: workflow } }, ON_REGISTRATION).data;
  if (!input) return null;
  const start = async (form: FormData) => {
    await api.POST('/api/v1/backfills', request(form, input));
    setQuery({ tab: 'backfills' });
  };
  const schedules = triggers.filter(({ cron, periodMillis }) => cron !== undefined || periodMillis !== undefined);
  return (
    <ActionButton
      label="Backfill"
      role="runner"
      action={start}
      confirm={{
        title: `Backfill ${workflow}`,
        body: <Fields workflow={workflow} schedules={schedules} input={input} />,
      }}
    />
  );
}

function Fields({ workflow, schedules, input }: { workflow: string; schedules: Trigger[]; input: Field }) {
  const [hasTimes, setHasTimes] = useState(false);
  const [hasInput, setHasInput] = useState(false);
  const [previewed, setPreviewed] = useState<FormData>();
  return (
    <div className="stack" onChange={() => setPreviewed(undefined)}>
      <div className="row">
        <label className="field grow">
          From
          <input name="from" type={hasTimes ? 'datetime-local' : 'date'} required />
        </label>
        <label className="field grow">
          To, included
          <input name="to" type={hasTimes ? 'datetime-local' : 'date'} required />
        </label>
      </div>
      <label className="row">
        <input type="checkbox" onChange={(event) => setHasTimes(event.target.checked)} /> Give times of day, in the
        schedule's zone
      </label>
      <label className="field">
        Schedule
        <select name="name">
          {schedules.map((trigger) => (
            <option key={trigger.name} value={trigger.name}>
              {trigger.name}: {describeSource(trigger)}
            </option>
          ))}
          {schedules.length === 0 && <option value={workflow}>Each midnight</option>}
        </select>
      </label>
      <div className="row">
        <label className="field grow">
          Dates to run
          <select name="only">
            <option value="MISSING">Those without a run</option>
            <option value="MISSING_OR_FAILED">Missing and failed ones</option>
            <option value="FAILED">Failed ones</option>
            <option value="ALL">All</option>
          </select>
        </label>
        <label className="field grow">
          Runs at once
          <input name="concurrency" type="number" min={1} max={256} defaultValue={4} required />
        </label>
      </div>
      <label className="row">
        <input type="checkbox" name="newestFirst" /> Newest first
      </label>
      {input.type !== 'nothing' && (
        <label className="row">
          <input type="checkbox" name="hasInput" onChange={(event) => setHasInput(event.target.checked)} /> Give an
          input, in place of the trigger's
        </label>
      )}
      {hasInput && <ValueForm field={input} label="Input" />}
      <button
        type="button"
        className="button"
        onClick={({ currentTarget: { form } }) => form?.reportValidity() && setPreviewed(new FormData(form))}
      >
        List the dates
      </button>
      {previewed && <Preview form={previewed} input={input} />}
    </div>
  );
}

function Preview({ form, input }: { form: FormData; input: Field }) {
  const preview = usePoll(
    'preview',
    async (signal) => body(api.POST('/api/v1/backfill-previews', { ...request(form, input), signal })),
    { until: () => true },
  );
  return (
    <Loaded of={preview}>
      {({ runs, total, items }) => (
        <div className="stack tight" role="status">
          <p>
            {formatShare(runs, total)} would run{items.length < runs && `; the first ${items.length} are listed`}.
          </p>
          {runs > 0 && <Code text={items.join('\n')} maxHeight={120} />}
        </div>
      )}
    </Loaded>
  );
}
