package io.mobula.node;

import io.mobula.api.spi.SavedValue;
import io.mobula.core.control.ClusterView;
import io.mobula.core.durable.KeeperTable;
import io.mobula.core.message.DurableValue;
import io.mobula.journal.FileKeepers;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Divides the files of runs among the nodes of the latest view that are not told to leave. */
public final class ViewFileKeepers implements FileKeepers {
    private final KeeperTable table = new KeeperTable();
    private final Supplier<ClusterView> views;

    /** The view whose nodes the table has. */
    private ClusterView view = ClusterView.EMPTY;

    public ViewFileKeepers(Supplier<ClusterView> views) {
        this.views = views;
        update();
    }

    @Override
    public void add(SavedValue.File file) {
        table.add(new DurableValue(file.sha256(), file.sizeBytes()));
    }

    @Override
    public void remove(SavedValue.File file) {
        table.remove(new DurableValue(file.sha256(), file.sizeBytes()));
    }

    @Override
    public Stream<SavedValue.File> shareOf(String node, String after) {
        update();
        return table.keptBy(node, after).map(value -> new SavedValue.File(value.sha256(), value.sizeBytes()));
    }

    private void update() {
        ClusterView older = view;
        view = views.get();
        if (view.nodes().equals(older.nodes()) && view.draining().equals(older.draining())) return;
        table.setNodes(view.nodes().stream()
                .filter(node -> !view.isToldToLeave(node.process()))
                .map(ClusterView.Node::name)
                .collect(Collectors.toSet()));
    }
}
