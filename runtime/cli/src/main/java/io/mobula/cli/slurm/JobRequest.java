package io.mobula.cli.slurm;

import io.mobula.config.Quantities;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The job that the autoscaler submits for each node.
 *
 * @param name the type of the nodes, and the beginning of their names
 * @param options the user's options for sbatch
 */
record JobRequest(String name, int cpus, long memoryBytes, int gpus, List<String> options) {
    private static final List<String> SETTINGS = List.of(
            "name",
            "cpus-per-task",
            "mem",
            "gpus",
            "time",
            "partition",
            "account",
            "qos",
            "constraint",
            "reservation",
            "exclude");

    /** Refuses wrong settings with an {@link IllegalArgumentException}. */
    static JobRequest of(Map<String, String> settings) {
        var options = new ArrayList<String>();
        settings.forEach((key, value) -> {
            if (!SETTINGS.contains(key))
                throw new IllegalArgumentException(
                        "The provider slurm has no setting %s. It has %s.".formatted(key, String.join(", ", SETTINGS)));
            if (!key.equals("name")) options.add("--" + key + "=" + value);
        });
        String name = read(
                settings.getOrDefault("name", "auto"),
                "(?!node$)([a-z][a-z0-9]{0,31})",
                "name=NAME with small letters and digits, but not node");
        String cpus = read(settings.getOrDefault("cpus-per-task", ""), "([1-9]\\d{0,3})", "cpus-per-task=N");
        String memory = read(settings.getOrDefault("mem", ""), "(?i)([1-9]\\d{0,5}[MGT])B?", "mem=SIZE, such as 16G");
        String gpus = read(settings.getOrDefault("gpus", "0"), "(?:[\\w.-]+:)?(\\d{1,3})", "gpus=N or gpus=TYPE:N");
        return new JobRequest(
                name,
                Integer.parseInt(cpus),
                Quantities.size(memory).orElseThrow().bytes(),
                Integer.parseInt(gpus),
                options);
    }

    /** Returns the first group of the pattern. */
    private static String read(String value, String pattern, String usage) {
        Matcher matcher = Pattern.compile(pattern).matcher(value);
        if (!matcher.matches()) throw new IllegalArgumentException("The provider slurm needs --set " + usage + ".");
        return matcher.group(1);
    }
}
