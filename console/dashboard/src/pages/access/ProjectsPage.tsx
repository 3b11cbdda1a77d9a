import { api, type Schemas } from '../../api/client';
import { address } from '../../app/router';
import { ActionButton, Empty, NameInput, Page, PagedTable, Tag, UsageBar } from '../../components';
import { ABSENT, formatBytes, formatNumber } from '../../text/format';

type Project = Schemas['Project'];

const GIB = 2 ** 30;

export function ProjectsPage() {
  const create = (form: FormData) =>
    api.POST('/api/v1/projects', { body: { name: String(form.get('name')), settings: settings(form) } });
  return (
    <Page
      title="Projects"
      actions={
        <ActionButton
          primary
          label="Create project"
          role="admin"
          scope="cluster"
          action={create}
          confirm={{ title: 'Create a project', body: <ProjectFields /> }}
        />
      }
    >
      <PagedTable
        label="Projects"
        path="/api/v1/projects"
        params={{ query: { withUse: true } }}
        everyMillis={5000}
        rowKey={(project) => project.name}
        columns={[
          { header: 'Name', cell: ({ name }) => <a href={address('/', name)}>{name}</a> },
          { header: 'Description', grow: true, wideOnly: true, cell: (project) => project.description },
          { header: 'Your role', wideOnly: true, cell: (project) => <Tag>{project.role}</Tag> },
          { header: 'Weight', numeric: true, wideOnly: true, cell: (project) => project.weight },
          { header: 'CPUs', cell: (project) => <Use project={project} of="cpus" /> },
          { header: 'GPUs', wideOnly: true, cell: (project) => <Use project={project} of="gpus" /> },
          { header: 'Storage', cell: (project) => <Use project={project} of="storageBytes" /> },
          { header: '', numeric: true, cell: (project) => <EditButton project={project} /> },
        ]}
        empty={<Empty title="No projects">The projects in which you have a role do not exist. Ask an admin.</Empty>}
      />
    </Page>
  );
}

function Use({ project, of }: { project: Project; of: keyof Schemas['ProjectAmounts'] }) {
  const format = of === 'storageBytes' ? formatBytes : formatNumber;
  const [used, quota] = [project.use?.[of], project.quota[of]];
  if (quota === undefined)
    return (
      <>
        {format(used)} <span className="muted">(no limit)</span>
      </>
    );
  if (used === undefined) return `${ABSENT} of ${format(quota)}`;
  return <UsageBar used={used} total={quota} format={format} />;
}

function EditButton({ project }: { project: Project }) {
  const { name } = project;
  return (
    <ActionButton
      small
      label="Change"
      role="admin"
      scope="cluster"
      confirm={{ title: `Change the project ${name}`, body: <ProjectFields project={project} /> }}
      action={(form) => api.PUT('/api/v1/projects/{name}', { params: { path: { name } }, body: settings(form) })}
      done={`The project ${name} is changed.`}
    />
  );
}

function settings(form: FormData): Schemas['ProjectSettings'] {
  const amount = (name: string) => (form.get(name) ? Number(form.get(name)) : undefined);
  const storage = amount('storage');
  return {
    description: String(form.get('description')),
    weight: amount('weight'),
    quota: { cpus: amount('cpus'), gpus: amount('gpus'), storageBytes: storage && Math.round(storage * GIB) },
  };
}

function ProjectFields({ project }: { project?: Project }) {
  const { cpus, gpus, storageBytes } = project?.quota ?? {};
  const quota = (label: string, name: string, value?: number) => (
    <label className="field">
      {label}
      <input name={name} type="number" min={0} step="any" defaultValue={value} placeholder="No limit" />
    </label>
  );
  return (
    <>
      {!project && (
        <label className="field">
          Name
          <NameInput signs="_-" lowerCase required />
        </label>
      )}
      <label className="field">
        Description
        <input name="description" autoComplete="off" defaultValue={project?.description} />
      </label>
      <label className="field">
        Weight: its share of a busy node
        <input name="weight" type="number" min={1} required defaultValue={project?.weight ?? 1} />
      </label>
      {quota('Quota of CPUs', 'cpus', cpus)}
      {quota('Quota of GPUs', 'gpus', gpus)}
      {quota('Quota of storage in GiB', 'storage', storageBytes && storageBytes / GIB)}
    </>
  );
}
