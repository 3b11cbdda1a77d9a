package io.mobula.node;

import io.mobula.api.error.ErrorCode;
import io.mobula.api.error.StartException;
import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.system.Account;
import io.mobula.api.spi.system.PrivateFolder;
import io.mobula.config.MobulaConfig;
import io.mobula.config.TlsConfig;
import io.mobula.output.JobOutputId;
import io.mobula.system.LazyLogger;
import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Closes the folders of a node to other accounts. With {@code executor.accounts}, each of these can reach its own, and read nothing else. */
final class AccountFolders {
    private static final int OWNER_ONLY_UMASK = 0b000_111_111;
    private static final Logger LOG = LazyLogger.of(AccountFolders.class);

    private AccountFolders() {}

    /** Closes the folders, finds the accounts, and checks that each can start an executor and cannot read the token. */
    static Map<ProjectName, Account> prepare(MobulaConfig config) {
        if (config.executor().accounts().isEmpty()) {
            for (Path folder : List.of(
                    config.node().dataDir(),
                    config.durable().folder(),
                    config.code().cacheDir())) {
                var _ = PrivateFolder.ensure(folder);
            }
            return Map.of();
        }
        try {
            if (!ProcessHandle.current().info().user().equals(Optional.of("root")))
                throw new IOException("only root can change accounts. Start the node as root");
            var accounts = new TreeMap<ProjectName, Account>();
            for (var entry : config.executor().accounts().entrySet())
                accounts.put(new ProjectName(entry.getKey()), Account.find(entry.getValue()));
            hideNewFiles();
            Path data = config.node().dataDir();
            hideContents(data, "rwx--x--x");
            hideContents(data.resolve("jobs"), "rwx--x--x");
            hideContents(ExecutorFolder.output(data), "rwxr-xr-x");
            for (Path folder : List.of(config.durable().folder(), config.code().cacheDir()))
                setMode(Files.createDirectories(folder), "rwx------");
            for (Account account : Set.copyOf(accounts.values())) check(account, config);
            return accounts;
        } catch (IOException | IllegalArgumentException e) {
            throw new StartException(
                    ErrorCode.CONFIG_INVALID, "mobula.executor.accounts cannot be used: " + e.getMessage(), e);
        }
    }

    private static void check(Account account, MobulaConfig config) throws IOException {
        var needed = new ArrayList<>(List.of(
                ExecutorFolder.output(config.node().dataDir()),
                Path.of(System.getProperty("java.home")),
                ClusterAccess.ownJars().getFirst()));
        config.sources().file().ifPresent(needed::add);
        for (Path path : needed)
            if (!account.passes("-r", path))
                throw new IOException(
                        "the account %s cannot read %s. %s".formatted(account.name(), path, remedy(path)));
        Path token = config.cluster().tokenFile().orElseThrow();
        if (account.passes("-r", token))
            throw new IOException(
                    "the account %s can read the token in %s. Give that file to root with mode 0600, and name no account that is root"
                            .formatted(account.name(), token));
    }

    private static String remedy(Path unreadable) throws IOException {
        var closed = new ArrayList<String>();
        for (Path above = unreadable.toRealPath().getParent(); above != null; above = above.getParent())
            if (!Files.getPosixFilePermissions(above).contains(PosixFilePermission.OTHERS_EXECUTE))
                closed.addFirst(above.toString());
        return closed.isEmpty() ? "Make it readable" : "Move it, or run `chmod o+x " + String.join(" ", closed) + "`";
    }

    /** Sets the umask, which child processes inherit. */
    @SuppressWarnings("restricted") // Java has no method for it
    private static void hideNewFiles() throws IOException {
        Linker linker = Linker.nativeLinker();
        try {
            linker.downcallHandle(
                            linker.defaultLookup().findOrThrow("umask"),
                            FunctionDescriptor.ofVoid(ValueLayout.JAVA_INT))
                    .invokeExact(OWNER_ONLY_UMASK);
        } catch (Throwable e) {
            throw new IOException("the umask cannot be set: " + e, e);
        }
    }

    private static void hideContents(Path folder, String mode) throws IOException {
        try (Stream<Path> contents = Files.list(Files.createDirectories(folder))) {
            for (Path each : contents.toList()) setMode(each, Files.isDirectory(each) ? "rwx------" : "rw-------");
        }
        setMode(folder, mode);
    }

    /** Gives an account the folder of its executor, and returns the arguments that name its copies of the files for TLS. */
    static List<String> giveExecutor(MobulaConfig config, Path folder, Account account) throws IOException {
        setMode(Objects.requireNonNull(folder.getParent()), "rwx--x--x");
        var arguments = new ArrayList<String>();
        if (config.tls().on()) {
            TlsConfig.Files tls = config.tls().files().orElseThrow();
            for (var file : Map.of("tls.ca", tls.ca(), "tls.certificate", tls.certificate(), "tls.key", tls.key())
                    .entrySet()) {
                Path copy = Files.copy(file.getValue(), folder.resolve(file.getKey()));
                account.own(copy);
                arguments.addAll(List.of("--set", file.getKey() + "=" + copy.toAbsolutePath()));
            }
        }
        account.own(Files.createDirectories(folder.resolve("work")));
        account.own(folder);
        return arguments;
    }

    /** Gives an account the folder for the output of one executor. */
    static void giveOutput(MobulaConfig config, JobOutputId output, Account account) {
        try {
            account.own(Files.createDirectories(
                    ExecutorFolder.output(config.node().dataDir()).resolve(output.toString())));
        } catch (IOException e) {
            LOG.warn("The output of {} will be missing in mobula logs: {}", output, e.toString());
        }
    }

    private static void setMode(Path path, String mode) throws IOException {
        Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
    }
}
