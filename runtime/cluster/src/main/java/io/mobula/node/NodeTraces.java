package io.mobula.node;

import io.mobula.config.MonitoringConfig;
import io.mobula.trace.TraceVariables;
import java.util.Map;
import java.util.TreeMap;

/** Combines a node's settings for traces with the variables of OpenTelemetry in its environment. */
final class NodeTraces {
    private NodeTraces() {}

    /** The variables for this process and for the node's drivers. A setting overrides its variable. */
    static Map<String, String> variables(NodeSetup setup) {
        MonitoringConfig.Traces settings = setup.config().monitoring().traces();
        Map<String, String> own = TraceVariables.ofThisJvm();
        var variables = new TreeMap<>(settings.endpoint()
                .map(url -> TraceVariables.withEndpoint(own, url.toString()))
                .orElse(own));
        if (settings.sampleRatio() < 1) {
            variables.put(TraceVariables.SAMPLER, "parentbased_traceidratio");
            variables.put(TraceVariables.RATIO, Double.toString(settings.sampleRatio()));
        }
        settings.serviceName().ifPresent(name -> variables.put(TraceVariables.SERVICE, name));
        return TraceVariables.nameCollector(variables) ? variables : Map.of();
    }
}
