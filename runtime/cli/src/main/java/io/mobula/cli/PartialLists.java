package io.mobula.cli;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/** The rule for a list to which some nodes or drivers have not answered. */
final class PartialLists {
    private static final int MAX_REPEATS = 2;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private PartialLists() {}

    /** Asks again while the answer is partial, because a process that is just ending is silent for a moment. */
    static <T> T ask(Supplier<T> question, Function<T, List<String>> silent) throws InterruptedException {
        T answer = question.get();
        for (int repeats = 0; repeats < MAX_REPEATS && !silent.apply(answer).isEmpty(); repeats++) {
            Thread.sleep(PAUSE);
            answer = question.get();
        }
        return answer;
    }

    /** JSON names the silent processes in a field. A partial table looks like a whole one, so it is a failure. */
    static int exitCode(List<String> silent, boolean isJson) {
        return silent.isEmpty() || isJson ? Main.OK : Main.FAILED;
    }
}
