package com.acme;

import static com.acme.Changes.assertRefused;
import static com.acme.Changes.assertSame;

import io.mobula.api.Mobula;
import io.mobula.api.Task;
import io.mobula.api.spi.RunStorage;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A program with statics that cannot travel. Locks stand for clients, and their fairness for a setting. */
public final class Clients {
    private static ReentrantLock replaced = new ReentrantLock();
    private static final List<ReentrantLock> EXTENDED = new ArrayList<>(List.of(new ReentrantLock()));
    private static final AtomicReference<ReentrantLock> CELL = new AtomicReference<>(new ReentrantLock());
    private static final Service CONFIGURED = new Service();

    private Clients() {}

    private static final class Service {
        ReentrantLock client = new ReentrantLock();

        void setClient(ReentrantLock other) {
            client = other;
        }
    }

    public static final class MemoryStore implements Beans.Store {
        @Override
        public int size() {
            return Beans.storeSize();
        }
    }

    static String storeName() {
        return new MemoryStore().getClass().getName();
    }

    public static void oneThatWasReplacedBeforeTheFirstSubmitIsRefused(Mobula mobula) {
        replaced = new ReentrantLock(true);
        EXTENDED.add(new ReentrantLock(true));
        CELL.set(new ReentrantLock(true));
        CONFIGURED.setClient(new ReentrantLock(true));
        Task<Boolean> body = () -> replaced.isFair();
        assertRefused("Clients.replaced", () -> RunStorage.of(mobula).checkStatics("Work", body));
        assertRefused("Clients.replaced", () -> mobula.submit(body));
        assertRefused("Clients.EXTENDED", () -> mobula.submit(() -> EXTENDED.size()));
        assertRefused("Clients.CELL", () -> mobula.submit(() -> CELL.get().isFair()));
        assertRefused("Clients.CONFIGURED.client", () -> mobula.submit(() -> CONFIGURED.client.isFair()));
    }

    @SuppressWarnings({"FieldCanBeFinal", "UnusedMethod"}) // as in the programs of users
    private static final class Ordinary {
        static Logger log = LoggerFactory.getLogger(Ordinary.class);
        static Random random = new Random();
        static ReentrantLock closed = new ReentrantLock(true);
        static final Pool POOL = createPool();
        static final List<ReentrantLock> LOCKS = new ArrayList<>(List.of(new ReentrantLock(true)));

        static Pool createPool() {
            var pool = new Pool();
            pool.open();
            return pool;
        }

        static void setRandom(Random other) {
            random = other;
        }

        static void close() {
            closed = null;
        }

        static String all() {
            log.debug("reads");
            return random.nextInt(1) + " " + closed.isFair() + POOL.lock.isFair() + POOL.size + LOCKS.size();
        }
    }

    private static final class Pool {
        ReentrantLock lock;
        int size;

        void open() {
            lock = new ReentrantLock(true);
        }
    }

    public static void thoseOfInitialisersStayInEachProcess(Mobula mobula) throws Exception {
        Task<String> body = Ordinary::all;
        RunStorage.of(mobula).checkStatics("Work", body);
        var fairness = new ArrayList<Boolean>();
        fairness.add(Ordinary.LOCKS.getFirst().isFair());
        Ordinary.POOL.size = fairness.size();
        assertSame(mobula, body);
        Ordinary.POOL.size = 0;
        RunStorage.of(mobula).checkStatics("Work", body);
    }

    private static final class Once {
        static int port = register();

        static int register() {
            if (System.setProperty("acme.registered", "yes") != null) throw new IllegalStateException("taken");
            return 80;
        }
    }

    public static void lastingWorkRefusesAnInitialiserThatCannotRunTwice(Mobula mobula) {
        Once.port = 8080;
        System.setProperty("acme.registered", "yes");
        Task<Integer> body = () -> Once.port;
        assertRefused(
                "IllegalStateException: taken", () -> RunStorage.of(mobula).checkStatics("Work", body));
        System.clearProperty("acme.registered");
    }
}
