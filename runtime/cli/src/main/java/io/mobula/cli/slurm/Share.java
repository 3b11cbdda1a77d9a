package io.mobula.cli.slurm;

import io.mobula.discovery.Slurm;
import io.mobula.system.CommandFailed;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The part of one machine that Slurm has given to a job.
 *
 * @param machine Slurm's name for the machine
 * @param memoryBytes empty if this Slurm does not divide memory
 */
record Share(String machine, int cpus, OptionalLong memoryBytes, int gpus) {
    private static final Pattern LINE = Pattern.compile("(?m)^ +Nodes=(\\S+) CPU_IDs=([\\d,-]+) Mem=(\\d+) GRES=(.*)$");
    private static final Pattern CPU_RANGE = Pattern.compile("(\\d+)(?:-(\\d+))?");

    /** Matches {@code gpu:2(IDX:0-1)}, {@code gpu:a100:2(IDX:0,3)} and {@code gpu(CNT:2)}. */
    private static final Pattern GPUS = Pattern.compile("(?:^|,)gpu(?::[^:(,]+)?(?::|\\(CNT:)(\\d+)(?:\\(IDX|\\))");

    /** Matches {@code 8}, and {@code 8(x2)} for two machines. */
    private static final Pattern CPU_COUNT = Pattern.compile("(\\d+)(?:\\(x(\\d+)\\))?");

    /** The shares of the job in which this process runs. Its variables have the memory and GPUs of only the first machine. */
    static List<Share> ofOwnJob(Slurm slurm) {
        String job = slurm.ownJob();
        if (slurm.environment().containsKey("SLURM_HET_SIZE"))
            throw new CommandFailed(
                    "Mobula cannot use a heterogeneous job. Add other kinds of machine with `mobula autoscale --provider slurm`.");
        var shares = new ArrayList<Share>();
        for (Matcher line = LINE.matcher(describe(slurm, job)); line.find(); ) {
            long bytes = Long.parseLong(line.group(3)) << 20;
            OptionalLong memory = bytes == 0 ? OptionalLong.empty() : OptionalLong.of(bytes);
            for (String machine : slurm.run("scontrol", "show", "hostnames", line.group(1))
                    .lines()
                    .toList())
                shares.add(new Share(machine, countCpus(line.group(2)), memory, countGpus(line.group(4))));
        }
        if (shares.isEmpty())
            throw new CommandFailed("`scontrol --details show job %s` lists no machines. Check that the job still runs."
                    .formatted(job));
        return withUsableCpus(shares, slurm.environment().getOrDefault("SLURM_JOB_CPUS_PER_NODE", ""));
    }

    /** {@code CPU_IDs} lists all threads of each core, even if the job may use only one. These counts leave out the others. */
    private static List<Share> withUsableCpus(List<Share> shares, String counts) {
        var usable = new ArrayList<Integer>();
        for (Matcher count = CPU_COUNT.matcher(counts); count.find(); ) {
            int machines = count.group(2) == null ? 1 : Integer.parseInt(count.group(2));
            usable.addAll(Collections.nCopies(machines, Integer.parseInt(count.group(1))));
        }
        if (usable.size() != shares.size()) return shares; // the variable is missing, or the job was resized
        return IntStream.range(0, shares.size())
                .mapToObj(i -> shares.get(i).withMaxCpus(usable.get(i)))
                .toList();
    }

    private Share withMaxCpus(int max) {
        return new Share(machine, Math.min(cpus, max), memoryBytes, gpus);
    }

    /** The last task of an array has the id of the array, for which Slurm describes all tasks. */
    private static String describe(Slurm slurm, String job) {
        return Stream.of(slurm.run("scontrol", "--details", "show", "job", job).split("(?m)^JobId="))
                .filter(description -> description.startsWith(job + " "))
                .collect(Collectors.joining());
    }

    private static int countCpus(String ids) {
        return CPU_RANGE
                .matcher(ids)
                .results()
                .mapToInt(range -> range.group(2) == null
                        ? 1
                        : Integer.parseInt(range.group(2)) - Integer.parseInt(range.group(1)) + 1)
                .sum();
    }

    private static int countGpus(String resources) {
        return GPUS.matcher(resources)
                .results()
                .mapToInt(found -> Integer.parseInt(found.group(1)))
                .sum();
    }
}
