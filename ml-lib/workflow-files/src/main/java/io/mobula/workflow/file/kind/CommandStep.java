package io.mobula.workflow.file.kind;

import static io.mobula.workflow.file.StepSetting.Type.TEXTS;
import static io.mobula.yaml.Mistake.quote;

import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Expression.Literal;
import io.mobula.workflow.file.spi.RecipeKind;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.regex.Pattern;

/** The step {@code command}. It refuses values that would become code. */
public final class CommandStep implements RecipeKind {
    /** Programs that run an argument or a file as code. */
    private static final Pattern RUNS_CODE = Pattern.compile(
            "(.*/)?((ba|da|z|k|fi|a)?sh|python[\\d.]*|node|ruby|perl|php|Rscript|pwsh|psql|mysql|duckdb)");

    /** Those of them whose options usually take data, such as the name of a host. */
    private static final Pattern SQL_CLIENT = Pattern.compile("(.*/)?(psql|mysql|duckdb)");

    private static final Pattern CODE_OPTION = Pattern.compile("-[a-zA-Z]*[ce]|--eval|--command|--execute");

    @Override
    public StepSetting schema() {
        return StepSetting.of("command", TEXTS, "A program and its arguments. No shell reads them.")
                .example("[ls, -l]");
    }

    @Override
    public List<StepSetting> besides() {
        return ProcessParts.SETTINGS;
    }

    @Override
    public TaskPlan plan(StepSource step) {
        return ProcessParts.plan(step, parts -> addWords(step, parts));
    }

    private static void addWords(StepSource step, ProcessParts parts) {
        YamlNode node = step.main();
        boolean afterInterpreter = false;
        boolean beforeScript = false;
        String interpreter = "";
        String previous = "";
        boolean takesAnyList = parts.usesEntrypoint() && !node.isSingle();
        for (YamlNode item : takesAnyList ? node.items() : ProcessParts.wordsOf(node)) {
            Expression word = step.values().text(item);
            String text = word instanceof Literal(String fixed) ? fixed : "";
            if (ProcessParts.isFromRun(word) && parts.words.isEmpty() && !parts.usesEntrypoint())
                throw item.mistake("a value cannot choose the program. Write its name, or use steps with \"when\"");
            if (ProcessParts.isFromRun(word)
                    && afterInterpreter
                    && CODE_OPTION.matcher(previous).matches())
                throw item.mistake(
                        "a value cannot be part of the code after " + previous + ". " + ProcessParts.PASS_AS_DATA);
            // Before the script, a value could be an option that has code in it.
            if (ProcessParts.isFromRun(word) && (beforeScript || (afterInterpreter && parts.words.size() == 1)))
                throw item.mistake("a value cannot choose what " + interpreter + " runs. Put a script before it");
            if (ShellPipes.SHELL.matcher(interpreter).matches()
                    && previous.matches("-[a-z]*c")
                    && !parts.words.contains(new Literal("pipefail"))
                    && ShellPipes.first(text).isPresent())
                step.problems()
                        .warn(item.mistake(
                                ShellPipes.HIDDEN_FAILURE + "Run the code with [bash, -eo, pipefail, -c, CODE]"));
            if (RUNS_CODE.matcher(previous).matches())
                checkScript(parts, item, text, parts.words.size() == 1 && parts.startsInFolder());
            // Options that follow the name of a script belong to the script.
            afterInterpreter = RUNS_CODE.matcher(text).matches()
                    || (afterInterpreter && !ScriptStep.hasKnownEnding(text) && !text.equals("-m"));
            if (RUNS_CODE.matcher(text).matches()) {
                interpreter = text;
                beforeScript = !SQL_CLIENT.matcher(text).matches();
            } else if (!text.startsWith("-")) beforeScript = false;
            previous = text;
            parts.words.add(word);
        }
    }

    /** @param isLocal whether the interpreter runs in the command's folder, and not for example in a container */
    private static void checkScript(ProcessParts parts, YamlNode item, String name, boolean isLocal) {
        if (parts.written.containsKey(name) && ProcessParts.isFromRun(parts.written.get(name)))
            throw item.mistake(
                    quote(name) + " is written with values, which would become code. " + ProcessParts.PASS_AS_DATA);
        boolean isThere = name.startsWith("/") || parts.files.containsKey(name) || parts.written.containsKey(name);
        if (isLocal && !isThere && ScriptStep.hasKnownEnding(name))
            throw item.mistake("the command runs in a new folder, which has no " + quote(name)
                    + ". Add it to \"files\", or use \"script\"");
    }
}
