package io.mobula.run.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.mobula.run.log.Failure;
import io.mobula.run.log.RunId;
import io.mobula.run.record.RecordCodec;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@SuppressWarnings("ArrayRecordComponent") // users put arrays into their records
class PlainValuesTest {
    private enum Phase {
        WARM
    }

    private interface Optimizer {}

    private record Sgd(double momentum) implements Optimizer {}

    private record Size(int width) {}

    private record Config(float rate, Optimizer optimizer, Size size, int[][] layers, String absent) {}

    private record Report(
            long rows,
            short epoch,
            byte rank,
            BigDecimal cost,
            float loss,
            double gain,
            boolean done,
            Phase phase,
            double[] weights) {}

    private static final class Unprintable {
        @Override
        public String toString() {
            throw new IllegalStateException();
        }
    }

    @Test
    void aConfigurationIsFlatAndShowsTheDigitsThatTheUserWrote() {
        assertEquals(
                Map.of(
                        "rate",
                        0.1,
                        "optimizer",
                        "Sgd",
                        "optimizer.momentum",
                        0.9,
                        "size.width",
                        3L,
                        "layers",
                        "[[1, 2], null]"),
                PlainValues.parameters(new Config(0.1f, new Sgd(0.9), new Size(3), new int[][] {{1, 2}, null}, null)));
        assertEquals(
                Map.of("a.b", 1L, "size.width", 3L, "byNumber", "{1=2}"),
                PlainValues.parameters(Map.of("a", Map.of("b", 1), "size", new Size(3), "byNumber", Map.of(1, 2))));
        assertEquals(Map.of("value", "(java.lang.IllegalStateException)"), PlainValues.parameters(new Unprintable()));
    }

    @Test
    void metricsKeepTheirValuesInTheJournalAndArraysAreLeftOut() {
        Map<String, Object> metrics = PlainValues.metrics(new Report(
                Long.MAX_VALUE,
                (short) 2,
                (byte) 3,
                new BigDecimal("1.25"),
                Float.NaN,
                1 / 0.0,
                true,
                Phase.WARM,
                new double[1]));
        assertEquals(
                Map.of(
                        "rows",
                        Long.MAX_VALUE,
                        "epoch",
                        2L,
                        "rank",
                        3L,
                        "cost",
                        1.25,
                        "loss",
                        "NaN",
                        "gain",
                        "Infinity",
                        "done",
                        "true",
                        "phase",
                        "WARM"),
                metrics);
        var header = new ProgressHeader(
                new ProgressHeader.Edition(1, 1), false, 1, new Headline(1, 1, metrics), Optional.empty());
        assertEquals(header, RecordCodec.read(RecordCodec.bytes(header), ProgressHeader.class));
    }

    @Test
    void aLargeMapKeepsItsFirstNamesWhateverItsOrderInThisJvm() {
        List<String> names = IntStream.range(100, 200).mapToObj(n -> "m" + n).toList();
        Map<String, Integer> report = names.stream().collect(Collectors.toUnmodifiableMap(name -> name, _ -> 1));
        assertEquals(
                names.subList(0, 32), List.copyOf(PlainValues.metrics(report).keySet()));
        assertEquals(
                names.subList(0, 64), List.copyOf(PlainValues.parameters(report).keySet()));
    }

    @Test
    void aCutTextIsTheSameAfterItWasStored() {
        for (String start : List.of("", "x")) {
            String text = start + "😀".repeat(5_000);
            for (String cut : List.of(
                    PlainValues.message(text),
                    (String) PlainValues.parameters(text).get("value"),
                    new Failure("", Failure.Reason.THREW, text).message())) {
                assertTrue(cut.endsWith("😀…"), cut.substring(cut.length() - 3));
                assertEquals(
                        cut,
                        RecordCodec.read(RecordCodec.bytes(new RunId(cut)), RunId.class)
                                .id());
            }
        }
    }
}
