import { useState } from 'react';
import type { Schemas } from '../../api/client';
import { useGet } from '../../api/useGet';
import { address, Link, path } from '../../app/router';
import { Code, Dialog, Empty, Icon, Loaded, PagedTable, Table, Tag, type Column } from '../../components';
import { formatBytes } from '../../text/format';
import type { Run } from './run';

type Artifact = Schemas['RunArtifact'];

const name: Column<Artifact> = {
  header: 'Artifact',
  cell: (artifact) => (
    <>
      {artifact.name} {artifact.cached && <Tag>cached</Tag>}
    </>
  ),
};
const size: Column<Artifact> = { header: 'Size', cell: (artifact) => formatBytes(artifact.sizeBytes), numeric: true };
const sources: Column<Artifact> = { header: 'Made from', cell: (artifact) => artifact.inputs.join(', '), grow: true };

export function Artifacts({ run }: { run: Run }) {
  const [open, setOpen] = useState<Artifact>();
  return (
    <>
      <PagedTable
        label="Artifacts"
        path="/api/v1/runs/{id}/artifacts"
        params={{ path: { id: run.id } }}
        columns={[
          name,
          { header: 'Step', cell: (artifact) => artifact.step },
          size,
          { header: 'SHA-256', cell: (artifact) => <code>{artifact.sha256.slice(0, 12)}</code>, wideOnly: true },
          sources,
          {
            header: 'File',
            grow: true,
            cell: (artifact) =>
              artifact.downloadable ? <Download id={run.id} artifact={artifact} /> : artifact.location,
          },
        ]}
        onRowClick={setOpen}
        everyMillis={5000}
        empty={
          <Empty title="No artifacts">
            Executed notebooks and the files that steps save as artifacts are listed here.
          </Empty>
        }
      />
      {open && <Lineage id={run.id} artifact={open} onClose={() => setOpen(undefined)} />}
    </>
  );
}

function Download({ id, artifact: { name, step = '' } }: { id: string; artifact: Artifact }) {
  return (
    <a
      className="button small"
      href={address(`${path`/api/v1/runs/${id}/artifacts/download`}?${new URLSearchParams({ name, step }).toString()}`)}
      onClick={(event) => event.stopPropagation()}
      download
    >
      <Icon name="download" size={12} /> {name}
    </a>
  );
}

/** Offers the executed notebook of a step, if it has one. */
export function StepDownloads({ id, step }: { id: string; step: string }) {
  const { data } = useGet('/api/v1/runs/{id}/artifacts', { path: { id }, query: { limit: 1000 } });
  const kept = data?.items.filter((artifact) => artifact.downloadable && artifact.step === step) ?? [];
  return (
    kept.length > 0 && (
      <div className="row">
        <span className="muted">The executed notebook</span>
        {kept.map((artifact) => (
          <Download key={artifact.name} id={id} artifact={artifact} />
        ))}
      </div>
    )
  );
}

function Lineage({ id, artifact, onClose }: { id: string; artifact: Artifact; onClose: () => void }) {
  const lineage = useGet('/api/v1/runs/{id}/lineage', {
    path: { id },
    query: { name: artifact.name, step: artifact.step, limit: 1000 },
  });
  const origin: Column<Artifact> = {
    header: 'Saved by',
    cell: ({ run, step = '' }) =>
      run && <Link to={`${path`/runs/${run}`}?${new URLSearchParams({ step }).toString()}`}>{`${run} ${step}`}</Link>,
  };
  return (
    <Dialog title={artifact.name} onClose={onClose} side>
      <h3>Stored at</h3>
      <Code text={artifact.location} />
      <h3>Lineage</h3>
      <Loaded of={lineage}>
        {({ items }) => <Table label="Lineage" columns={[name, origin, size, sources]} rows={items} maxHeight={520} />}
      </Loaded>
    </Dialog>
  );
}
