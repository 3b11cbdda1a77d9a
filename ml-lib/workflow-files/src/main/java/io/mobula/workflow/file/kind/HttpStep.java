package io.mobula.workflow.file.kind;

import static io.mobula.workflow.file.StepSetting.Type.ANY;
import static io.mobula.workflow.file.StepSetting.Type.SECRET;
import static io.mobula.workflow.file.StepSetting.Type.TEXT;
import static io.mobula.yaml.Mistake.quote;

import io.mobula.workflow.file.StepSetting;
import io.mobula.workflow.file.body.HttpRecipe;
import io.mobula.workflow.file.body.HttpRecipe.Encoding;
import io.mobula.workflow.file.body.InputField;
import io.mobula.workflow.file.body.Recipe;
import io.mobula.workflow.file.body.SecretUrlRecipe;
import io.mobula.workflow.file.body.ValueType;
import io.mobula.workflow.file.expression.Checked;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Expression.Literal;
import io.mobula.workflow.file.expression.Shape;
import io.mobula.workflow.file.expression.Template;
import io.mobula.workflow.file.reading.Problems;
import io.mobula.workflow.file.reading.ValueReader;
import io.mobula.workflow.file.spi.RecipeKind;
import io.mobula.workflow.file.spi.StepSource;
import io.mobula.workflow.file.spi.TaskPlan;
import io.mobula.yaml.YamlNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The step {@code http}. It refuses values in places where no encoding would keep them text. */
public final class HttpStep implements RecipeKind {
    private static final List<String> METHODS = List.of("GET", "POST", "PUT", "PATCH", "DELETE", "HEAD", "OPTIONS");
    private static final Pattern BEHIND_HOST = Pattern.compile("https?://[^/?#]*[/?#]");
    private static final String CONTENT_TYPE = "Content-Type";
    private static final Expression EMPTY = new Literal("");

    private static final StepSetting[] SETTINGS = {
        StepSetting.of("url", TEXT, "Values can stand only behind its host."),
        StepSetting.of("url-in-secret", SECRET, "The name of the secret with the URL.")
                .insteadOf("url"),
        StepSetting.of("path", TEXT, "It follows the URL of the secret.").needs("url-in-secret"),
        StepSetting.choice("method", METHODS, "Default: POST with a body, or else GET.")
                .optional(),
        StepSetting.of("headers", TEXT, "The value of each header.").map().optional(),
        StepSetting.of("secrets", TEXT, "The name of a stored secret for each header.")
                .map()
                .example("{Authorization: shop-token}")
                .optional(),
        StepSetting.of("json", ANY, "The body, which is sent as JSON.").optional(),
        StepSetting.of("form", TEXT, "The body, which is sent as a form.").map().insteadOf("json"),
        StepSetting.of("body", TEXT, "The body, which is sent as it is.")
                .insteadOf("json")
                .insteadOf("form")
    };

    @Override
    public StepSetting schema() {
        return StepSetting.group("http", "A request, or the URL of a GET.", SETTINGS)
                .or(TEXT)
                .example("{url: 'https://example.com/orders', json: {id: 1}}");
    }

    @Override
    public TaskPlan plan(StepSource step) {
        return new TaskPlan(request(step), Shape.ANSWER);
    }

    private static Recipe request(StepSource step) {
        YamlNode node = step.main();
        ValueReader values = step.values();
        if (!node.isMapping())
            return new HttpRecipe("GET", url(step, node, false), Map.of(), Encoding.TEXT, EMPTY, Map.of());
        Problems problems = values.problems();
        Map<String, String> secrets = values.secrets(node, HttpStep::headerName);
        var headers = new TreeMap<String, Expression>();
        problems.eachField(node, "headers", field -> headers.put(headerName(field.key()), header(values, field)));
        Encoding encoding = node.has("json") ? Encoding.JSON : node.has("form") ? Encoding.FORM : Encoding.TEXT;
        if (encoding != Encoding.TEXT)
            headers.putIfAbsent(
                    CONTENT_TYPE,
                    new Literal(encoding == Encoding.JSON ? "application/json" : "application/x-www-form-urlencoded"));
        Expression content = switch (encoding) {
            case JSON -> values.data(node.get("json")).expression();
            case FORM -> form(values, node);
            case TEXT ->
                problems.read(node, "body", body -> body(values, body, headers)).orElse(EMPTY);
        };
        String method = problems.read(node, "method", YamlNode::text)
                .orElse(encoding != Encoding.TEXT || node.has("body") ? "POST" : "GET");
        if (node.has("url-in-secret"))
            return new SecretUrlRecipe(
                    values.secret(node.get("url-in-secret")),
                    new HttpRecipe(
                            method,
                            problems.read(node, "path", given -> path(values, given))
                                    .orElse(EMPTY),
                            headers,
                            encoding,
                            content,
                            secrets));
        return new HttpRecipe(
                method, url(step, node.get("url"), !secrets.isEmpty()), headers, encoding, content, secrets);
    }

    private static Expression url(StepSource step, YamlNode node, boolean hasSecrets) {
        Checked checked = step.values().template(node);
        if (checked.equals(ValueReader.UNKNOWN)) return checked.expression();
        List<Expression> parts = Template.parts(checked.expression());
        InputField base = parts.getFirst() instanceof Expression.Read(String name)
                ? step.file().inputs().get(name)
                : null;
        boolean beginsWithUrl = base != null && base.type() == ValueType.URL;
        if (base != null && beginsWithUrl && hasSecrets && base.choices().isEmpty())
            throw node.mistake("whoever starts a run could have the secrets sent to any host. Write the host here or in"
                    + " \"vars\", or give the input \"choices\"");
        var sample = new StringBuilder(beginsWithUrl ? "http://host" : "");
        for (Expression part : parts.subList(beginsWithUrl ? 1 : 0, parts.size())) {
            if (part instanceof Literal(String text)) sample.append(text);
            else if (BEHIND_HOST.matcher(sample).lookingAt()) sample.append("value");
            else
                throw node.mistake("a value cannot choose the host. Begin the URL with http://HOST/, with one of"
                        + " \"vars\", or with an input of the type url and a slash");
        }
        var _ = node.checked(() -> HttpRecipe.checkUrl(sample.toString()));
        return checked.expression();
    }

    /** The part of a URL that follows a secret. */
    private static Expression path(ValueReader values, YamlNode node) {
        if (!node.text().matches("(?s)[/?].*")) throw node.mistake("a path must begin with / or ?");
        Expression path = values.text(node);
        var _ = HttpRecipe.checkUrl(Template.parts(path).stream()
                .map(part -> part instanceof Literal(String text) ? text : "value")
                .collect(Collectors.joining("", "http://host", "")));
        return path;
    }

    private static String headerName(YamlNode key) {
        String name = key.text();
        if (!name.matches("[\\w.-]+")) throw key.mistake(quote(name) + " cannot be the name of a header");
        if (name.matches("(?i)connection|content-length|expect|host|upgrade"))
            throw key.mistake("the header " + name + " is set by the HTTP client. Delete it");
        return name.equalsIgnoreCase(CONTENT_TYPE) ? CONTENT_TYPE : name;
    }

    private static Expression header(ValueReader values, YamlNode.Field field) {
        Expression value = values.text(field.value());
        for (Expression part : Template.parts(value))
            if (part instanceof Literal(String text)) {
                var _ = field.value()
                        .checked(() -> HttpRecipe.header(field.key().text(), text));
            }
        return value;
    }

    private static Expression form(ValueReader values, YamlNode request) {
        var fields = new TreeMap<String, Checked>();
        values.problems()
                .eachField(
                        request,
                        "form",
                        field -> fields.put(field.key().text(), new Checked(values.text(field.value()), Shape.TEXT)));
        return ValueReader.object(fields).expression();
    }

    /** A body that is exactly one value is sent as it is. */
    private static Expression body(ValueReader values, YamlNode node, Map<String, Expression> headers) {
        Expression body = values.text(node);
        boolean isStructured = node.text().matches("(?s)\\s*[{\\[<].*")
                || (headers.get(CONTENT_TYPE) instanceof Literal(String type)
                        && type.matches("(?i).*(json|xml|form).*"));
        if (isStructured && body instanceof Expression.Text && !ValueReader.isConstant(body))
            throw node.mistake("a value could break the form of this body. Use \"json\" or \"form\", which encode"
                    + " values, or make the whole body in an earlier step");
        return body;
    }
}
