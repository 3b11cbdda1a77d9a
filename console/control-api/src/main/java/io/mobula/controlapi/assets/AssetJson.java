package io.mobula.controlapi.assets;

import io.mobula.controlapi.operation.Texts;
import io.mobula.workflow.AssetStatus;
import io.mobula.workflow.AssetVersion;
import io.mobula.workflow.ModelVersion;
import io.mobula.workflow.PartitionStatus;
import io.mobula.workflow.TablePreview;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The schemas of {@code assets.yaml} about assets, partitions and models. */
final class AssetJson {
    static final String MISSING = Texts.word(PartitionStatus.State.MISSING);

    record Reason(String kind, Optional<String> subject) {
        static List<Reason> of(List<AssetStatus.Reason> reasons) {
            return reasons.stream()
                    .map(reason -> new Reason(Texts.word(reason.kind()), Texts.unlessEmpty(reason.subject())))
                    .toList();
        }
    }

    record Check(String name, String level, boolean passed, Optional<String> message) {}

    record Version(
            String version,
            Instant recordedAt,
            Optional<AssetVersion.Step> producer,
            Map<String, String> inputs,
            Map<String, String> metadata,
            List<Check> checks) {
        static Version of(AssetVersion made) {
            return new Version(
                    made.version(),
                    made.recorded(),
                    made.producer(),
                    made.inputs(),
                    made.metadata(),
                    made.checks().stream()
                            .map(check -> new Check(
                                    check.name(),
                                    Texts.word(check.level()),
                                    check.passed(),
                                    Texts.unlessEmpty(check.message())))
                            .toList());
        }
    }

    record Summary(
            String name,
            String state,
            List<Reason> reasons,
            Optional<Long> maxAgeMillis,
            boolean partitioned,
            boolean model,
            Optional<String> workflow,
            Optional<Version> latest) {}

    record Partition(String key, String state, List<Reason> reasons, Optional<Version> latest) {
        static Partition of(PartitionStatus one) {
            return new Partition(
                    one.key(),
                    Texts.word(one.state()),
                    Reason.of(one.reasons()),
                    one.latest().map(Version::of));
        }
    }

    record Branch(String name, Version latest) {}

    record Details(
            Summary asset,
            Optional<PartitionSummary> partitions,
            Optional<Partition> partition,
            Optional<TablePreview> preview,
            List<Branch> branches,
            int branchCount) {}

    record Model(
            int number, Map<String, Double> metrics, List<String> aliases, List<String> deployments, Version version) {
        static Model of(ModelVersion one) {
            return new Model(one.number(), one.metrics(), one.aliases(), one.deployments(), Version.of(one.asset()));
        }
    }

    private AssetJson() {}
}
