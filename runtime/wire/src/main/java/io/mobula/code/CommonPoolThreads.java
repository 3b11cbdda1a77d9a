package io.mobula.code;

import io.mobula.api.spi.LastingLoader;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinWorkerThread;

/**
 * Creates the threads of the common pool in processes that run tasks. Parallel streams and {@code CompletableFuture}s
 * of all tasks share these threads.
 *
 * <p>The context class loader of such a thread is always that of the job whose code it runs. So {@code ServiceLoader}
 * and {@code DriverManager} find a job's libraries there, as they do in the task itself.
 *
 * <p>Cost: each request for the context class loader walks the stack, which takes about a microsecond.
 */
public final class CommonPoolThreads implements ForkJoinPool.ForkJoinWorkerThreadFactory {
    private static final String PROPERTY = "java.util.concurrent.ForkJoinPool.common.threadFactory";

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    /**
     * Makes the common pool of this JVM use such threads, unless the user has chosen others. Has no effect after the
     * pool was created.
     */
    public static void install() {
        if (System.getProperty(PROPERTY) == null) System.setProperty(PROPERTY, CommonPoolThreads.class.getName());
    }

    @Override
    public ForkJoinWorkerThread newThread(ForkJoinPool pool) {
        return new PoolThread(pool);
    }

    private static final class PoolThread extends ForkJoinWorkerThread {
        PoolThread(ForkJoinPool pool) {
            super(pool);
            setContextClassLoader(ClassLoader.getSystemClassLoader());
        }

        @Override
        public ClassLoader getContextClassLoader() {
            ClassLoader set = super.getContextClassLoader();
            return ClassLoader.getSystemClassLoader().equals(set) ? runningJob().orElse(set) : set;
        }

        private static Optional<ClassLoader> runningJob() {
            return STACK.walk(
                    frames -> frames.map(frame -> frame.getDeclaringClass().getClassLoader())
                            .map(LastingLoader::resolve)
                            .filter(loader -> loader instanceof JobLoader || loader instanceof CallerLoader)
                            .findFirst());
        }
    }
}
