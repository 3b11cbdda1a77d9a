package io.mobula.cli.hosts;

import io.mobula.cli.certificate.NodeSubject;
import io.mobula.discovery.Inventory;
import io.mobula.system.CommandFailed;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One entry of {@code --hosts}: {@code [USER@]HOST[=ADDRESS]}.
 *
 * @param destination the host as {@code ssh} takes it
 * @param address where the other hosts reach it, if the user has said so
 */
public record HostEntry(String destination, Optional<String> address) {
    /** Strict, because {@code ssh} puts both names into the shell code of a ProxyCommand. */
    private static final Pattern FORM = Pattern.compile("((?:\\w[\\w.-]*@)?\\w[\\w.-]{0,63})(?:=([\\w:][\\w.:-]*))?");

    static HostEntry of(Inventory.Host host) {
        return new HostEntry(host.destination(), Optional.of(host.address()));
    }

    static List<HostEntry> allOf(Inventory inventory) {
        return inventory.hosts().stream().map(HostEntry::of).toList();
    }

    /** Parses entries that are separated by commas. */
    public static List<HostEntry> parseAll(String text) {
        var byName = new LinkedHashMap<String, HostEntry>();
        for (String part : text.split(",", -1)) {
            HostEntry entry = parse(part.strip());
            if (byName.put(entry.name(), entry) != null)
                throw new CommandFailed("--hosts names %s twice. A host runs one node.".formatted(entry.name()));
        }
        return List.copyOf(byName.values());
    }

    private static HostEntry parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches())
            throw new CommandFailed(
                    "'%s' is not a host. Write [USER@]HOST[=ADDRESS]. HOST has at most 64 letters, digits, '.', '_' and '-', and does not begin with '-' or '.'. Put a port and other options into ~/.ssh/config."
                            .formatted(text));
        var entry = new HostEntry(parts.group(1), Optional.ofNullable(parts.group(2)));
        var _ = new NodeSubject(entry.name(), entry.address.stream().toList()); // checks that both fit a certificate
        return entry;
    }

    /** The name of the host's node. */
    String name() {
        return destination.substring(destination.indexOf('@') + 1);
    }
}
