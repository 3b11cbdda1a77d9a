import { api, body } from '../../api/client';
import { navigate, path } from '../../app/router';
import { ActionButton, Ago, Elapsed, Empty, NameInput, Page, PagedTable, StateBadge } from '../../components';
import { nodeLink, silentNotice } from '../cluster/links';

export function JobsPage() {
  return (
    <Page title="Jobs" actions={<SubmitButton />}>
      <PagedTable
        label="Jobs"
        path="/api/v1/jobs"
        params={{}}
        filters={[
          { name: 'name', label: 'Search jobs' },
          {
            name: 'state',
            label: 'State',
            choices: ['RUNNING', 'STOPPING', 'SUCCEEDED', 'FAILED', 'STOPPED', 'CANCELLED', 'LOST', 'ENDED'],
          },
        ]}
        above={silentNotice}
        rowKey={(job) => job.id}
        rowLink={(job) => path`/jobs/${job.id}`}
        columns={[
          { header: 'Job', cell: (job) => job.name },
          { header: 'State', cell: (job) => <StateBadge state={job.state} /> },
          {
            header: 'Command or cause',
            grow: true,
            wideOnly: true,
            cell: (job) => job.cause ?? job.command ?? <span className="muted">Started outside the cluster</span>,
          },
          { header: 'Node', wideOnly: true, cell: (job) => nodeLink(job.node) },
          { header: 'Started', numeric: true, cell: (job) => <Ago time={job.started} /> },
          {
            header: 'Duration',
            numeric: true,
            wideOnly: true,
            cell: (job) => <Elapsed from={job.started} to={job.ended} />,
          },
        ]}
        empty={
          <Empty title="No jobs" command="mobula submit app.py">
            This list has submitted Python scripts and jars, and the programs that have connected to the cluster.
          </Empty>
        }
      />
    </Page>
  );
}

async function submit(form: FormData): Promise<void> {
  const text = (name: string) => String(form.get(name)).trim() || undefined;
  const query = { name: text('name'), mainClass: text('mainClass'), arg: text('arguments')?.split(/\r?\n/) };
  const jar = form.get('jar') as File;
  const job = await body(
    api.POST('/api/v1/jobs', {
      params: { query },
      headers: { 'Content-Type': 'application/octet-stream' },
      body: jar.name, // The generated type of binary bodies is string. The serializer sends the file itself.
      bodySerializer: () => jar,
    }),
  );
  navigate(path`/jobs/${job.id}`);
}

function SubmitButton() {
  const fields = (
    <>
      <label className="field">
        Jar, with its libraries inside
        <input name="jar" type="file" accept=".jar" required />
      </label>
      <label className="field">
        Name
        <NameInput signs="._-" maxLength={64} placeholder="job" />
      </label>
      <label className="field">
        Main class
        <input name="mainClass" placeholder="The Main-Class of the jar" spellCheck={false} />
      </label>
      <label className="field">
        Arguments, one on each line
        <textarea name="arguments" rows={3} spellCheck={false} />
      </label>
    </>
  );
  return (
    <ActionButton
      primary
      label="Submit a job"
      role="runner"
      action={submit}
      confirm={{ title: 'Submit a job', body: fields }}
    />
  );
}
