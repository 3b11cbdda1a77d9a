package io.mobula.workflow.file.ml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.mobula.tune.Domain;
import io.mobula.tune.Scheduler;
import io.mobula.tune.Search;
import io.mobula.workflow.file.expression.FileZone;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.reading.VisibleNames;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The keys of a step {@code sweep} give the objects that Java would, with the defaults of the manual. */
class SweepRulesTest {
    private final SweepRules rules =
            new SweepRules(new ValueReader(new Problems(true), VisibleNames.root(FileZone.NONE, Set.of()), false));

    private static YamlNode yaml(String text) {
        return YamlParser.parse("w.yaml", text.getBytes(UTF_8));
    }

    @Test
    void eachDomainEqualsThatOfJava() {
        Map<String, Domain<?>> domains = Map.of(
                "{uniform: [0, 1]}", Domain.uniform(0, 1),
                "{log-uniform: [1e-4, 1], points: 5}",
                        Domain.logUniform(1e-4, 1).points(5),
                "{range: [1, 9], step: 2}", Domain.range(1, 9, 2),
                "{log-range: [8, 512]}", Domain.logRange(8, 512),
                "{log-range: [8, 512], points: 3}", Domain.logRange(8, 512).points(3),
                "{choice: [true, {depth: 0.5}, 100000000000000000000]}",
                        new Domain.Values<>(List.of(true, Map.of("depth", 0.5), BigInteger.TEN.pow(20))));
        domains.forEach(
                (text, domain) -> assertEquals(Map.of("a", domain), rules.space(yaml("a: " + text), Search.random())));
    }

    @Test
    void eachSearchEqualsThatOfJava() {
        Map.of(
                        "random", Search.random(),
                        "grid", Search.grid(),
                        "quasi-random", Search.quasiRandom(),
                        "tpe", Search.tpe(),
                        "cma-es", Search.cmaEs(),
                        "gaussian-process", Search.gaussianProcess(),
                        "bohb", Search.bohb())
                .forEach((name, search) -> assertEquals(search, rules.search(yaml(name))));
    }

    @Test
    void eachSchedulerEqualsThatOfJava() {
        Map.of(
                        "{asha: 27}", Scheduler.asha(27),
                        "{asha: 27, grace: 3, reduction: 2, pace: eager}",
                                Scheduler.asha(27, 3, 2).eager(),
                        "{asha: 27, pace: asynchronous}", Scheduler.asha(27).asynchronous(),
                        "{hyper-band: 27}", Scheduler.hyperBand(27),
                        "{hyper-band: 32, grace: 4, reduction: 2}", Scheduler.hyperBand(32, 4, 2),
                        "{median-stopping: 5}", Scheduler.medianStopping(5, 3),
                        "{population-based: 20, interval: 5, change: [a, b]}",
                                Scheduler.populationBased(20, 5, "a", "b"))
                .forEach((text, scheduler) -> assertEquals(scheduler, rules.scheduler(yaml(text)), text));
    }
}
