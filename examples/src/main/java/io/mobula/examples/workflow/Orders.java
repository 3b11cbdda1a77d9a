package io.mobula.examples.workflow;

import io.mobula.api.Mobula;
import io.mobula.workflow.Asset;
import io.mobula.workflow.AssetOutput;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.Assets;
import io.mobula.workflow.CheckLevel;
import io.mobula.workflow.Workflow;
import io.mobula.workflow.Workflows;
import java.time.Duration;
import java.util.Collections;
import java.util.List;

/** Keeps a table and a forecast as assets, and shows that new data from outside makes both stale. */
public final class Orders {
    static final Asset ORDERS = Asset.named("shop.orders").maxAge(Duration.ofDays(1));

    static final Workflow<Void, Double> FORECAST = Workflow.define("forecast", Void.class, (w, _) -> {
        var orders = w.task("load").reads("raw.orders").produces(ORDERS).run(() -> {
            List<Integer> amounts = load();
            AssetOutput.of(ORDERS)
                    .metadata("rows", amounts.size())
                    .check("not empty", CheckLevel.BLOCK, !amounts.isEmpty());
            return amounts;
        });
        w.task("no refunds").check("shop.orders", CheckLevel.WARN, () -> Collections.min(orders.get()) > 0);
        return w.task("fit").produces("shop.forecast").run(() -> fit(orders.get()));
    });

    private Orders() {}

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            System.out.println(run(mobula));
        }
    }

    static String run(Mobula mobula) {
        Workflows.on(mobula).start(FORECAST, null).result();
        Assets assets = Assets.on(mobula);
        assets.record(Asset.named("raw.orders"), raw -> raw.metadata("files", 3));
        AssetStatus forecast = assets.find("shop.forecast").orElseThrow();
        return forecast.state() + " because of " + forecast.reasons().getFirst().subject();
    }

    static List<Integer> load() {
        return List.of(120, 80, -20, 60);
    }

    static double fit(List<Integer> amounts) {
        return amounts.stream().mapToInt(amount -> amount).average().orElseThrow();
    }
}
