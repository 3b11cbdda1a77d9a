import { Empty, PagedTable } from '../../components';
import { formatWord } from '../../text/format';
import { StepLink } from '../runs/StepLink';
import { assetLink } from './asset';
import { VersionText } from './parts';

/** The tab of a run with the assets that its steps have read and made. */
export function RunAssets({ id }: { id: string }) {
  return (
    <PagedTable
      label="Assets"
      path="/api/v1/runs/{id}/assets"
      params={{ path: { id } }}
      rowLink={(asset) => assetLink(asset.name)}
      columns={[
        { header: 'Asset', grow: true, cell: (asset) => asset.name },
        { header: 'Use', cell: (asset) => formatWord(asset.use) },
        { header: 'Step', cell: (asset) => <StepLink path={asset.step} /> },
        { header: 'Version', wideOnly: true, cell: ({ version }) => version && <VersionText text={version} /> },
      ]}
      everyMillis={5000}
      empty={<Empty title="No assets">The assets that steps read and produce are listed here.</Empty>}
    />
  );
}
