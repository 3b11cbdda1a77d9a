package io.mobula.session;

import io.mobula.api.Cluster;
import io.mobula.api.resource.Resources;
import io.mobula.core.control.ClusterView;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Selector;
import java.util.List;
import java.util.TreeMap;

/** The runtime's {@link Cluster}: the cluster as this process last saw it. */
record ViewedCluster(ClusterView view, Traffic traffic) implements Cluster {
    @Override
    public List<Node> nodes() {
        return view.nodes().stream().map(ViewedCluster::node).toList();
    }

    @Override
    public List<Node> draining() {
        if (view.draining().isEmpty()) return List.of();
        return view.nodes().stream()
                .filter(node -> view.draining(node.process()).isPresent())
                .map(ViewedCluster::node)
                .toList();
    }

    @Override
    public boolean matches(Node node, Resources each) {
        if (each.selectors().isEmpty()) return true;
        Demand terms = Demands.of(Resources.none(), Demands.selector(each), Selector.ANY);
        return view.nodes().stream()
                .anyMatch(known -> known.name().equals(node.name()) && terms.fitsIn(known.capacity()));
    }

    private static Node node(ClusterView.Node node) {
        return new Node(node.name(), node.process().toString(), node.address(), Demands.resources(node.capacity()));
    }

    @Override
    public Resources capacity() {
        var sum = new TreeMap<String, Double>();
        for (Node node : nodes())
            node.capacity().amounts().forEach((name, amount) -> sum.merge(name, amount, Double::sum));
        return new Resources(sum);
    }
}
