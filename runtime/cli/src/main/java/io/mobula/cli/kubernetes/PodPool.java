package io.mobula.cli.kubernetes;

import io.mobula.api.resource.NodeProvider;
import io.mobula.api.resource.Resources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * One pod for each node, and one PodTemplate for each type. The pods are {@code TEMPLATE-0} and so on, with the lowest free
 * number, because a Secret may have certificates only for those. The pool keeps no state, so another autoscaler can continue.
 */
final class PodPool implements NodeProvider.Pool {
    /** The label of a pod with the name of its template. */
    private static final String TYPE = "mobula/node-type";

    /** The annotation of a template with the resources and labels of its nodes, as JSON. */
    private static final String OFFERS = "mobula/offers";

    private final KubernetesApi api;
    private final List<NodeProvider.NodeType> types = new ArrayList<>();
    private final String selector;

    PodPool(KubernetesApi api, List<String> templates) throws IOException {
        this.api = api;
        this.selector = TYPE + " in (" + String.join(",", templates) + ")";
        for (String name : templates) types.add(type(name, api.get("podtemplates/" + name)));
    }

    private static NodeProvider.NodeType type(String name, JsonNode template) {
        var amounts = new TreeMap<String, Double>();
        var labels = new TreeMap<String, String>();
        try {
            JsonNode offers = JsonMapper.shared()
                    .readTree(template.at("/metadata/annotations")
                            .required(OFFERS)
                            .asString());
            offers.required("resources").forEachEntry((resource, amount) -> amounts.put(resource, amount.asDouble()));
            offers.path("labels").forEachEntry((key, value) -> labels.put(key, value.asString()));
        } catch (JacksonException wrong) {
            throw new IllegalArgumentException(
                    "PodTemplate %s needs the annotation %s, such as {\"resources\": {\"cpu\": 4}}."
                            .formatted(name, OFFERS),
                    wrong);
        }
        return new NodeProvider.NodeType(name, new Resources(amounts), labels);
    }

    @Override
    public List<NodeProvider.NodeType> types() {
        return List.copyOf(types);
    }

    /** Also deletes the pods that have ended, which may have happened while no autoscaler ran. */
    @Override
    public Map<String, String> nodes() throws IOException {
        var nodes = new TreeMap<String, String>();
        for (Pod pod : Pod.list(api, selector)) {
            if (pod.isBeingDeleted()) continue;
            if (pod.hasEnded()) stop(pod.name());
            else nodes.put(pod.name(), pod.label(TYPE).orElseThrow());
        }
        return nodes;
    }

    @Override
    public String start(String type) throws IOException {
        Set<String> taken = Pod.list(api, selector).stream().map(Pod::name).collect(Collectors.toSet());
        int number = 0;
        while (taken.contains(type + "-" + number)) number++;
        String name = type + "-" + number;

        JsonNode template = api.get("podtemplates/" + type);
        ObjectNode pod =
                template.withObjectProperty("template").put("apiVersion", "v1").put("kind", "Pod");
        pod.withObjectProperty("spec").put("hostname", name);
        ObjectNode metadata = pod.withObjectProperty("metadata").put("name", name);
        metadata.withObjectProperty("labels").put(TYPE, type);
        // Kubernetes deletes the pod with its template, so uninstalling the chart leaves none.
        metadata.putArray("ownerReferences")
                .addObject()
                .put("apiVersion", "v1")
                .put("kind", "PodTemplate")
                .put("name", type)
                .put("uid", template.at("/metadata/uid").asString());
        api.create("pods", pod);
        return name;
    }

    @Override
    public void stop(String node) throws IOException {
        api.delete("pods/" + node);
    }

    @Override
    public void close() {
        api.close();
    }
}
