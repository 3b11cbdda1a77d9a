package io.mobula.node;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.JobException;
import io.mobula.api.spi.ClassFiles;
import io.mobula.api.spi.LastingLoader;
import io.mobula.api.spi.PrintableText;
import io.mobula.code.JobLoader;
import io.mobula.session.RunningTask;
import java.util.AbstractMap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An executor's environment variables, which notice a read of one that has stayed with the program (ADR 141). The user's own
 * code fails, also if the node has a value of its own. A library may rightly use the node's value or none, so its read gets a
 * note. Thread safety: any thread.
 */
final class GuardedVariables extends AbstractMap<String, String> {
    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final Map<String, String> ofNode;
    private final Set<String> withheld;
    private final String remedy;
    private final Set<String> noted = ConcurrentHashMap.newKeySet();

    GuardedVariables(Map<String, String> ofNode, Collection<String> withheld, String remedy) {
        this.ofNode = ofNode;
        this.withheld = Set.copyOf(withheld);
        this.remedy = remedy;
    }

    @Override
    public @Nullable String get(Object name) {
        if (withheld.contains(name)) report(name.toString());
        return ofNode.get(name);
    }

    @Override
    public boolean containsKey(Object name) {
        return get(name) != null;
    }

    private void report(String name) {
        List<Class<?>> callers = STACK.walk(frames -> frames.<Class<?>>map(StackWalker.StackFrame::getDeclaringClass)
                .filter(type -> LastingLoader.resolve(type.getClassLoader()) instanceof JobLoader)
                .filter(type -> !type.getName().startsWith("io.mobula."))
                .toList());
        if (callers.isEmpty()) return;
        boolean isOwnCode =
                RunningTask.current() != null && prefixOf(callers.getFirst()).equals(prefixOf(callers.getLast()));
        String text =
                PrintableText.of("%s reads the environment variable %s, and this node lacks the program's value. %s"
                        .formatted(callers.getFirst().getName(), name, remedy));
        if (isOwnCode) throw new JobException(ErrorCode.VARIABLE_NOT_SENT, text, null);
        if (noted.add(name)) System.err.println("mobula: " + text);
    }

    private static String prefixOf(Class<?> type) {
        return ClassFiles.prefix(type.getName().replace('.', '/'));
    }

    // The JDK keeps these three views, so they must not lead back to this object.

    @Override
    public Set<Entry<String, String>> entrySet() {
        return ofNode.entrySet();
    }

    @Override
    public Set<String> keySet() {
        return ofNode.keySet();
    }

    @Override
    public Collection<String> values() {
        return ofNode.values();
    }
}
