package io.mobula.reuse;

import java.io.File;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.foreign.Arena;
import java.lang.management.ManagementFactory;
import java.net.CookieHandler;
import java.net.CookieManager;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Security;
import java.sql.DriverManager;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;
import java.util.Timer;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import javax.management.ObjectName;

/** Programs that each leave one kind of state. Each is a class of its own, so that only its own calls are inspected. */
@SuppressWarnings("MustBeClosedChecker") // they leave things open on purpose
public final class Leftovers {
    private Leftovers() {}

    /** The list outlives the program, like a cache of the JDK. */
    public interface Program {
        void run(List<Object> cache, Path file) throws Exception;
    }

    public static final class Tidy implements Program {
        private static final int[] TABLE = new int[10 << 20];

        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            try (var pool = Executors.newFixedThreadPool(2)) {
                pool.submit(() -> Files.readString(file)).get();
            }
            Thread.startVirtualThread(() -> {}).join();
            TABLE[0] = IntStream.range(0, 1_000).parallel().map(i -> i * i).sum();
            new ProcessBuilder("true").inheritIO().start().waitFor();
        }
    }

    public static final class PlatformThread implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            cache.add(new Timer("left", true));
        }
    }

    public static final class VirtualThread implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            Thread.startVirtualThread(() -> new Semaphore(0).acquireUninterruptibly());
        }
    }

    public static final class DelayedWork implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            CompletableFuture.delayedExecutor(1, TimeUnit.DAYS).execute(() -> {});
        }
    }

    public static final class ShutdownHook implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {}));
        }
    }

    public static final class CachedObject implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            cache.add(this);
        }
    }

    public static final class Property implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            System.setProperty("left", "1");
        }
    }

    public static final class RestoredProperty implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            System.setProperty("jdk.tls.client.protocols", "TLSv1.2");
            System.clearProperty("jdk.tls.client.protocols");
        }
    }

    /** Calls code outside the program, as a task calls the runtime. */
    public static final class TlsOfRuntime implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            var _ = ((Callable<?>) cache.getLast()).call();
            cache.add(System.getProperty("java.version"));
        }
    }

    /** Makes the JDK load its default trust store, but connects to nothing. */
    public static final class DefaultTls implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            var _ = URI.create("https://localhost").toURL().openConnection();
        }
    }

    public static final class DefaultLocale implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            Locale.setDefault(Locale.Category.FORMAT, Locale.of("fo"));
        }
    }

    public static final class DefaultZone implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            TimeZone.setDefault(TimeZone.getTimeZone("Pacific/Chatham"));
        }
    }

    public static final class StandardStream implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            System.setOut(new PrintStream(OutputStream.nullOutputStream()));
        }
    }

    public static final class Cookies implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            CookieHandler.setDefault(new CookieManager());
        }
    }

    public static final class SecurityProvider implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            Security.removeProvider("SunPCSC");
        }
    }

    public static final class LogLevel implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            Logger.getLogger("").setLevel(Level.OFF);
        }
    }

    public static final class RestoredErrorStream implements Program {
        @Override
        public void run(List<Object> cache, Path file) {
            System.setErr(System.err);
        }
    }

    public static final class ManagedBean implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            ManagementFactory.getPlatformMBeanServer()
                    .registerMBean(new javax.management.timer.Timer(), new ObjectName("left:type=timer"));
        }
    }

    public static final class JdbcSetting implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            DriverManager.setLoginTimeout(1);
        }
    }

    public static final class DeletionAtExit implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            new File(file + ".gone").deleteOnExit();
        }
    }

    public static final class NativeLibrary implements Program {
        @SuppressWarnings("restricted")
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            System.loadLibrary("syslookup");
        }
    }

    public static final class OpenFile implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            cache.add(FileChannel.open(file));
        }
    }

    public static final class OpenSocket implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            cache.add(SocketChannel.open());
        }
    }

    public static final class MappedFile implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            try (var channel = FileChannel.open(file)) {
                channel.map(FileChannel.MapMode.READ_ONLY, 0, 1, Arena.ofShared());
            }
        }
    }

    public static final class ChildProcess implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            cache.add(new ProcessBuilder("cat").start());
        }
    }

    public static final class NativeMemory implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            Arena.ofShared().allocate(256 << 20).fill((byte) 1);
        }
    }

    public static final class DirectMemory implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            cache.add(ByteBuffer.allocateDirect(20 << 20));
        }
    }

    public static final class Heap implements Program {
        @Override
        public void run(List<Object> cache, Path file) throws Exception {
            cache.add(new byte[40 << 20]);
        }
    }
}
