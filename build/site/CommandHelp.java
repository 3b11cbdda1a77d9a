import io.mobula.cli.Main;
import io.mobula.cli.Services;
import io.mobula.cli.text.Console;

/** The part of a help text that lists the commands or actions, up to the next empty line. */
static final Pattern LIST = Pattern.compile("(?m)^(?:Commands|Actions):\\n((?: .*\\n)+)");

static final Pattern NAME = Pattern.compile("(?m)^  ([a-z][a-z-]*)");

/** Prints the help of every command and action of {@code mobula} as Markdown, for the manual's site. */
void main() {
    print(List.of());
}

/** Follows the help texts, because the commands of libraries show their actions only there. */
void print(List<String> command) {
    var help = new StringWriter();
    String[] arguments = Stream.concat(command.stream(), Stream.of("--help")).toArray(String[]::new);
    String name = ("mobula " + String.join(" ", command)).strip();
    if (Main.run(Services.installed(), Console.plain(help, help), arguments) != 0)
        throw new IllegalStateException(name + " --help has failed: " + help);
    IO.println("%s %s\n\n```\n%s```\n".formatted(command.size() < 2 ? "##" : "###", name, help));
    Matcher list = LIST.matcher(help.toString());
    if (!list.find()) return;
    for (MatchResult entry : NAME.matcher(list.group(1)).results().toList())
        print(Stream.concat(command.stream(), Stream.of(entry.group(1))).toList());
}
