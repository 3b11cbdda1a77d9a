package io.mobula.examples.workflow;

import io.mobula.api.Mobula;
import io.mobula.api.Priority;
import io.mobula.workflow.Pool;
import io.mobula.workflow.Run;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.util.Collections;
import java.util.List;

/** Shares a warehouse and a number of runs fairly among tenants. */
public final class Tenants {
    record Export(String tenant, List<String> tables) {}

    static final Pool WAREHOUSE = Pool.slots("warehouse", 8);

    static final Workflow<Export, List<String>> EXPORT = Workflow.define("export", Export.class, (w, in) -> {
        var tenant = in.map(Export::tenant);
        return w.map("tables", in.map(Export::tables))
                .poolKey(tenant)
                .each(table -> w.task("copy").pool(WAREHOUSE).slotsPerKey(4).run(() -> copy(table.get())));
    });

    static final Workflow<Export, List<String>> URGENT_EXPORT =
            EXPORT.pool(Pool.slots("exports", 20)).poolKey(Export::tenant).priority(Priority.HIGH);

    private Tenants() {}

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            System.out.println(run(mobula));
        }
    }

    static String run(Mobula mobula) {
        Workflows workflows = Workflows.on(mobula);
        Run<List<String>> large = workflows.start(EXPORT, new Export("acme", Collections.nCopies(50, "orders")));
        Run<List<String>> small = workflows.start(URGENT_EXPORT, new Export("globex", List.of("users")));
        return small.result() + " and " + large.result().size() + " more";
    }

    static String copy(String table) {
        return table + ".csv";
    }
}
