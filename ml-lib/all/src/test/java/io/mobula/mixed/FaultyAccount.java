package io.mobula.mixed;

import io.mobula.api.ActorsByKey;
import io.mobula.api.Restorable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;

/** The twin of the class in {@code faulty_bank.py}. The key {@link #VICTIM} has the fault that a file in the folder names. */
public final class FaultyAccount implements Restorable<Long> {
    static final String VICTIM = "victim";

    private static final List<byte[]> LEAKED = Collections.synchronizedList(new ArrayList<>());

    private final ActorsByKey<FaultyAccount> accounts;
    private final String key;
    private final String folder;
    private final boolean isBad;
    private long balance;

    FaultyAccount(ActorsByKey<FaultyAccount> accounts, String key, String folder, boolean isBad) throws IOException {
        this.accounts = accounts;
        this.key = key;
        this.folder = folder;
        this.isBad = isBad;
        if (has("FAILS_IN_CONSTRUCTOR")) throw new IOException("the constructor fails");
    }

    private boolean has(String fault) {
        return key.equals(VICTIM) && Files.exists(Path.of(folder, fault));
    }

    public long pay(String to) {
        accounts.of(to).send(FaultyAccount::receive);
        return --balance;
    }

    public void receive() throws IOException, InterruptedException {
        balance++;
        // The undone send drops this object, so its repeat needs the constructor.
        if (isBad || has("THROWS") || has("FAILS_IN_CONSTRUCTOR")) throw new IOException("the method fails");
        if (has("HANGS")) new Semaphore(0).acquireUninterruptibly();
        if (has("EXITS"))
            new ProcessBuilder("sh", "-c", "kill -9 " + pid()).start().waitFor();
        while (has("LEAKS")) LEAKED.add(new byte[32 << 20]);
    }

    public long pid() {
        return ProcessHandle.current().pid();
    }

    @Override
    public Long snapshot() {
        return balance;
    }

    @Override
    public void restore(Long saved) {
        balance = saved;
    }
}
