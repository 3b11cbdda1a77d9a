package io.mobula.session;

import io.mobula.api.Isolation;
import io.mobula.api.RemoteOptions;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.PlacementException;
import io.mobula.api.resource.Bytes;
import io.mobula.api.resource.PlacementGroup;
import io.mobula.api.resource.Resources;
import io.mobula.core.message.Demand;
import io.mobula.core.message.Selector;
import io.mobula.core.message.SelectorSyntax;
import io.mobula.core.message.Share;
import io.mobula.core.owner.Shape;
import io.mobula.core.owner.Shape.Anywhere;
import io.mobula.core.owner.Shape.InBundle;
import io.mobula.process.Shapes;
import java.util.Optional;

/**
 * The options that tasks and actors have in common, as set by the user.
 *
 * @param selector the nodes that may be used
 * @param wishes the nodes to use first if they have room
 * @param isolation the separate process that the user asked for; empty once it was requested
 */
record RemoteSettings(
        Optional<String> name,
        Resources resources,
        Selector selector,
        Selector wishes,
        Optional<ReservedGroup.Part> bundle,
        Optional<Isolation> isolation) {
    static RemoteSettings taking(Resources resources) {
        return new RemoteSettings(
                Optional.empty(), resources, Selector.ANY, Selector.ANY, Optional.empty(), Optional.empty());
    }

    /**
     * Makes the shapes (demand, target and share) of this process's tasks.
     *
     * @param share the share of the job that runs all tasks; empty for the process's own job
     */
    record JobShapes(Shapes shapes, Optional<Share> share) {
        Shape of(Demand demand, Shape.Target target) {
            return shapes.of(demand, target, share);
        }
    }

    Demand demand() {
        return Demands.of(resources, selector, wishes);
    }

    /** The shape of the task. Throws {@link PlacementException} if the bundle is too small for it. */
    Shape shape(JobShapes jobShapes, Anywhere anywhere, String what) {
        if (bundle.isEmpty()) return jobShapes.of(demand(), anywhere);
        return jobShapes.of(inBundle(what), new InBundle(bundle.get().id()));
    }

    /**
     * The resources reserved from the placement group's bundle. The bundle's node was already chosen with the group, so
     * selectors are refused, except those in the resources that the bundle has too.
     */
    Demand inBundle(String what) {
        Demand demand = demand();
        if (bundle.isEmpty()) return demand;
        ReservedGroup.Part part = bundle.get();
        if (!selector.terms().isEmpty() || !wishes.terms().isEmpty())
            throw new PlacementException(
                    ErrorCode.PLACEMENT_INFEASIBLE,
                    "%s asks for bundle %s and for nodes of its own choice (%s), but the bundle's node is chosen with its group. Give the selector to the bundle: bundles(…, selector)"
                            .formatted(what, part.id(), selector.and(wishes)),
                    null);
        if (demand.fitsIn(part.demand())) return demand.resources();
        throw new PlacementException(
                ErrorCode.PLACEMENT_INFEASIBLE,
                "%s asks for %s in bundle %s, which has %s. Ask for less, or reserve a larger bundle"
                        .formatted(
                                what,
                                demand,
                                part.id(),
                                resources.selectors().isEmpty() ? part.demand().resources() : part.demand()),
                null);
    }

    /** The same settings, placed in the bundle of a process that was started for this task or actor. */
    RemoteSettings inside(ReservedGroup.Part own) {
        return new RemoteSettings(name, resources, Selector.ANY, Selector.ANY, Optional.of(own), Optional.empty());
    }

    private RemoteSettings where(Selector more) {
        return new RemoteSettings(name, resources, selector.and(more), wishes, bundle, isolation);
    }

    private RemoteSettings preferring(Selector more) {
        return new RemoteSettings(name, resources, selector, wishes.and(more), bundle, isolation);
    }

    RemoteSettings named(String its) {
        return new RemoteSettings(Optional.of(its), resources, selector, wishes, bundle, isolation);
    }

    private RemoteSettings asking(Resources amounts) {
        return new RemoteSettings(name, amounts, selector, wishes, bundle, isolation);
    }

    private RemoteSettings in(ReservedGroup.Part part) {
        return new RemoteSettings(name, resources, selector, wishes, Optional.of(part), isolation);
    }

    RemoteSettings isolated(Optional<Isolation> how) {
        return new RemoteSettings(name, resources, selector, wishes, bundle, how);
    }

    /** Parses a selector. Throws {@link PlacementException} with the position of the mistake. */
    static Selector selector(String text) {
        try {
            return Selector.parse(text);
        } catch (SelectorSyntax wrong) {
            throw new PlacementException(
                    ErrorCode.SELECTOR_INVALID,
                    "The selector \"%s\" cannot be read at position %d, %s: %s. Write terms joined by ',': zone=a, zone!=a, zone in (a,b), ssd, !ssd"
                            .formatted(text, wrong.position() + 1, here(text, wrong.position()), wrong.getMessage()),
                    wrong);
        }
    }

    private static String here(String text, int position) {
        return position < text.length() ? "before \"" + text.substring(position) + "\"" : "at its end";
    }

    /** The options of all builders. {@code B} is the concrete builder, which {@code with} creates. */
    interface Builder<B extends RemoteOptions<B>> extends RemoteOptions<B> {
        MobulaSession session();

        RemoteSettings remote();

        B with(RemoteSettings next);

        @Override
        default B name(String name) {
            return with(remote().named(given("name", name)));
        }

        @Override
        default B resources(Resources resources) {
            return with(remote().asking(resources));
        }

        @Override
        default B cpus(double count) {
            return resources(remote().resources.and(Resources.CPU, count));
        }

        @Override
        default B gpus(double count) {
            return resources(remote().resources.gpus(count));
        }

        @Override
        default B memory(Bytes size) {
            return resources(remote().resources.memory(size));
        }

        @Override
        default B label(String key, String value) {
            return with(remote().where(selector(given("label's key", key) + "=" + given("label's value", value))));
        }

        @Override
        default B where(String selector) {
            return with(remote().where(selector(selector)));
        }

        @Override
        default B onNode(String name) {
            return with(remote().where(selector(Selector.NODE + "=" + given("node's name", name))));
        }

        @Override
        default B preferNode(String name) {
            return with(remote().preferring(selector(Selector.NODE + "=" + given("node's name", name))));
        }

        @Override
        default B in(PlacementGroup.Bundle bundle) {
            if (!(bundle instanceof ReservedGroup.Part part))
                throw new IllegalArgumentException(bundle + " is not a bundle of this runtime");
            part.group().checkBelongsTo(session().runtime());
            return with(remote().in(part));
        }

        @Override
        default B isolated(Isolation how) {
            return with(remote().isolated(Optional.of(how)));
        }

        private static String given(String what, String value) {
            if (value.isBlank()) throw new IllegalArgumentException("The " + what + " is blank");
            return value;
        }
    }
}
