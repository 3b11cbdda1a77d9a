import type { Schemas } from '../../api/client';
import { Card, Table, UsageBar } from '../../components';
import { bytesBar, loadBar } from './nodeColumns';

export function GpuCard({ gpus }: { gpus: Schemas['GpuUse'][] }) {
  return (
    <Card title="GPUs" hint="Load and memory include other programs on the machine" flush>
      <Table
        label="GPUs"
        rows={gpus}
        rowKey={(gpu) => gpu.id}
        columns={[
          { header: 'Device', cell: (gpu) => gpu.id },
          { header: 'Type', grow: true, cell: (gpu) => gpu.name },
          { header: 'Reserved', cell: (gpu) => <UsageBar used={gpu.reserved} total={1} tone="busy" /> },
          { header: 'Load', cell: (gpu) => loadBar(gpu.load) },
          { header: 'Memory', cell: (gpu) => bytesBar(gpu.memoryUsedBytes, gpu.memoryTotalBytes) },
        ]}
      />
    </Card>
  );
}
