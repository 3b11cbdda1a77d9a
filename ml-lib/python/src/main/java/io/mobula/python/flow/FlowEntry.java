package io.mobula.python.flow;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.Mobula;
import io.mobula.api.Retry;
import io.mobula.python.PythonTrainable;
import io.mobula.python.project.ProjectSource;
import io.mobula.run.exec.ForeignCode;
import io.mobula.tune.Domain;
import io.mobula.tune.Tuner;
import io.mobula.workflow.Workflow;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.YamlNode;
import io.mobula.yaml.YamlParser;
import java.io.IOException;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A sweep, a training run or a deployment of a Python workflow or program, as a YAML file would have it. Runs store this record, so
 * its name and components stay.
 *
 * @param kind {@code sweep}, {@code train} or {@code deploy}
 * @param text JSON with a line for each value
 * @param version the hash of the text and of the Python code that it names
 * @param inputs the values that the text only names
 */
public record FlowEntry(ProjectSource source, String kind, String name, String text, String version, Map<?, ?> inputs)
        implements ForeignCode, Serializable {
    private static final Pattern KEY = Pattern.compile("\"([a-z-]+)\"(: )?");

    /** Reads the kinds that are steps of workflow files. The library for those steps provides it. */
    public interface Reader {
        /** Throws the entry's {@link #refusal} if it has mistakes. */
        Plan read(FlowEntry entry);

        /** Reads a sweep for a program that runs it itself. */
        Tuning tuning(FlowEntry entry);

        /** Trains in this session, and returns the result that the step {@code train} has. */
        Map<String, @Nullable Object> train(FlowEntry entry, Mobula mobula);

        /** The workflow of a function with these parameters. It also takes an input in JSON. */
        Workflow<Object, Object> define(PythonFlow flow, List<PythonFlow.Input> parameters);

        /** Registers such a workflow, with the entry's {@code triggers} and this input for each. Checks both first. */
        void schedule(
                FlowEntry entry, PythonFlow flow, List<PythonFlow.Input> parameters, String inputJson, Mobula mobula);
    }

    /** @param retry the default of the step */
    public record Plan(Callable<@Nullable Object> work, Retry retry) {}

    /**
     * @param trainable empty if programs ask for the trials
     * @param space empty if the trials suggest their parameters
     */
    public record Tuning(
            Tuner<Map<String, Object>, Map<String, Object>> tuner,
            Optional<PythonTrainable> trainable,
            Map<String, Domain<?>> space) {}

    boolean isDeployment() {
        return kind.equals("deploy");
    }

    Plan read() {
        return isDeployment() ? new Plan(() -> deploy(Mobula.current()), Retry.none()) : reader().read(this);
    }

    /** Returns the version and the URL, when the deployment serves. */
    public Map<String, Object> deploy(Mobula mobula) throws IOException, InterruptedException {
        return new DeployStep(this).run(mobula);
    }

    public Reader reader() {
        return ServiceLoader.load(Reader.class, FlowEntry.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "w." + kind + " needs the artifact mobula-workflow-ml. Add it to the program"));
    }

    public YamlNode parse() {
        return YamlParser.parse(name, text.getBytes(UTF_8));
    }

    /** The user never sees the text, so the message quotes its lines, with a key as Python spells it. */
    public IllegalArgumentException refusal(List<Mistake> mistakes) {
        List<String> lines = text.lines().toList();
        return new IllegalArgumentException(mistakes.stream()
                .map(one -> inPython(lines.get(one.place().line() - 1), one.problem()))
                .collect(Collectors.joining("\n", kind + "(\"" + name + "\", …) has wrong keywords. ", "")));
    }

    /** The text is indented by one space for each level. Deeper keys are those of dicts, which keep their hyphens. */
    private String inPython(String line, String problem) {
        String quote = line.strip().replaceFirst("[ ,:{\\[]+$", "");
        int keywordLevel = kind.equals("sweep") || kind.equals("train") ? 2 : 3;
        Matcher key = KEY.matcher(quote);
        if (line.indexOf('"') != keywordLevel || !key.lookingAt()) return "At " + quote + ": " + problem;
        String keyword = key.group(1).replace('-', '_');
        String value = quote.substring(key.end());
        return "At " + keyword + (value.isEmpty() ? "" : "=" + value) + ": "
                + problem.replace('"' + key.group(1) + '"', '"' + keyword + '"');
    }
}
