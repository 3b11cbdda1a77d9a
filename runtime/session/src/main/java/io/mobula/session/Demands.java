package io.mobula.session;

import io.mobula.api.resource.Resources;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Selector;
import java.util.TreeMap;

/** Converts resources between the user's form and the core's. */
public final class Demands {
    /** The amount taken of a label, which a node has practically without limit. */
    private static final long ONE = 1;

    private Demands() {}

    public static Demand of(Resources resources) {
        return of(resources, Selector.ANY, Selector.ANY);
    }

    static Demand of(Resources resources, Selector selector, Selector wishes) {
        var amounts = new TreeMap<String, Long>();
        resources.withoutSelectors().amounts().forEach((name, amount) -> {
            if (amount > 0) amounts.put(name, Math.max(1, Math.round(amount * Demand.UNIT)));
        });
        for (Selector.Term term : selector.and(selector(resources)).terms()) amounts.put(term.resource(), ONE);
        for (Selector.Term term : wishes.terms()) amounts.put(term.asPreference(), ONE);
        return new Demand(amounts.entrySet().stream()
                .map(amount -> new Demand.Amount(amount.getKey(), amount.getValue()))
                .toList());
    }

    /** The terms of all selectors in the resources. */
    static Selector selector(Resources resources) {
        return resources.selectors().stream().map(RemoteSettings::selector).reduce(Selector.ANY, Selector::and);
    }

    /** The resources without labels and selectors. */
    static Resources resources(Demand demand) {
        var amounts = new TreeMap<String, Double>();
        for (Demand.Amount amount : demand.resources().amounts())
            amounts.put(amount.resource(), amount.units() / (double) Demand.UNIT);
        return new Resources(amounts);
    }
}
