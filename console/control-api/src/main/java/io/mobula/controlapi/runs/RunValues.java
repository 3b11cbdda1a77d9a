package io.mobula.controlapi.runs;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.mobula.api.spi.AtomicFile;
import io.mobula.api.spi.MaskedStream;
import io.mobula.api.spi.RunStorage;
import io.mobula.api.spi.SecretMask;
import io.mobula.api.spi.ValueOutline;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Reply;
import io.mobula.controlapi.operation.Texts;
import io.mobula.controlapi.operation.ValuePreview;
import io.mobula.credential.Role;
import io.mobula.run.log.Ending;
import io.mobula.run.log.RunCommand;
import io.mobula.run.log.RunEvent;
import io.mobula.run.log.Value;
import io.mobula.run.log.Values;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Shows inputs and results. Only texts and byte arrays are ever decoded; all other values are read as outlines. */
record RunValues(RunReader reader) {
    private static final ValueOutline.Limits PREVIEW = new ValueOutline.Limits(100, 2_000, 10_000);
    private static final ValueOutline.Limits WHOLE = new ValueOutline.Limits(1_000_000, 1_000_000, Integer.MAX_VALUE);
    private static final ValueOutline.Limits TYPE_ONLY = new ValueOutline.Limits(1, 1, 1);
    /** The items of a map that are not read for a preview once their sizes add up to this. */
    private static final long MOST_PREVIEWED_BYTES = 4 << 20;

    /** A download holds its whole value in the heap, so further ones wait. */
    private static final Semaphore DOWNLOADS = new Semaphore(2, true);

    private static final String BYTES = "byte[]";
    private static final String TEXT = "java.lang.String";
    private static final String LIST = "java.util.List";
    private static final String BINARY = "application/octet-stream";

    /** @param jsonType the type to which the run converts the value, if that is JSON text */
    private record Found(Value value, String name, Optional<String> jsonType) {}

    ValuePreview preview(ApiRequest request) {
        Found found = find(request);
        ValueOutline outline = outline(found.value(), PREVIEW, MOST_PREVIEWED_BYTES);
        String type = found.jsonType().orElse(outline.type());
        long sizeBytes = found.value().sizeBytes();
        return found.jsonType().isPresent() && outline.isComplete()
                ? new ValuePreview(type, sizeBytes, true, String.valueOf(outline.data()))
                : ValuePreview.of(new ValueOutline(type, outline.data(), outline.isComplete()), sizeBytes);
    }

    Reply download(ApiRequest request) {
        Found found = find(request);
        Value value = found.value();
        if (value.sizeBytes() > ValueOutline.MOST_BYTES)
            throw ApiException.conflict("The value has " + (value.sizeBytes() >> 20) + " MiB, and downloads end at "
                    + (ValueOutline.MOST_BYTES >> 20) + " MiB. Read it in a program, or save it as an artifact.");
        String type = value.isList() ? LIST : outline(value, TYPE_ONLY, 0).type();
        String ending = switch (type) {
            case BYTES -> ".bin";
            case TEXT -> found.jsonType().isPresent() ? ".json" : ".txt";
            default -> ".json";
        };
        return download(found.name() + ending, out -> write(value, type, out));
    }

    /** A role that can start runs can read the project's secrets anyway. */
    Reply exact(ApiRequest request) {
        Found found = result(request.path("id"), request.query("step"));
        Value value = found.value();
        boolean mayReadSecrets = request.role().includes(Role.RUNNER);
        AtomicFile.Content contents = out -> ExactValue.write(value, values(), mayReadSecrets, out);
        String name = safeName(found.name() + ".bin");
        boolean isSmall = !value.isList() && value.sizeBytes() <= MOST_PREVIEWED_BYTES;
        return isSmall ? Reply.download(name, BINARY, contents::writeTo) : download(name, contents);
    }

    private static String safeName(String name) {
        return name.replaceAll("[^A-Za-z0-9._-]+", "-");
    }

    static Reply download(String name, AtomicFile.Content contents) {
        return Reply.download(safeName(name), BINARY, out -> {
            DOWNLOADS.acquire();
            try {
                contents.writeTo(out);
            } finally {
                DOWNLOADS.release();
            }
        });
    }

    private void write(Value value, String type, OutputStream out) throws IOException {
        Object plain = type.equals(BYTES) || type.equals(TEXT) ? values().load(value) : null;
        if (plain == null) {
            JsonMapper.shared()
                    .writeValue(
                            out, outline(value, WHOLE, ValueOutline.MOST_BYTES).data());
            return;
        }
        SecretMask secrets = storage().secretsIn(value.saved());
        try (var masked = new MaskedStream(out, () -> secrets)) {
            masked.write(plain instanceof String text ? text.getBytes(UTF_8) : (byte[]) plain);
        }
    }

    private Found find(ApiRequest request) {
        String id = request.path("id");
        Optional<String> step = request.query("step");
        boolean isInput = request.query("of").orElseThrow().equals("input");
        if (step.isPresent() && isInput)
            throw ApiException.badRequest("The journal keeps no input of a step. Ask for the results of the steps that"
                    + " /api/v1/runs/{id}/step lists as its inputs.");
        if (!isInput) return result(id, step);
        var _ = reader.run(id);
        RunCommand.Start start = reader.store().commands(id).ofType(RunCommand.Start.class).stream()
                .findFirst()
                .orElseThrow(() -> RunReader.unknown(id));
        return new Found(start.input(), id + "-input", Texts.unlessEmpty(start.inputType()));
    }

    private Found result(String id, Optional<String> step) {
        if (step.isPresent()) return new Found(ofStep(id, step.get()), id + "-" + step.get(), Optional.empty());
        var _ = reader.run(id);
        if (reader.store().ending(id).orElse(null) instanceof Ending.Succeeded(Value value))
            return new Found(value, id + "-result", Optional.empty());
        throw ApiException.conflict("Run " + id + " has no result, because it has not succeeded.");
    }

    private Value ofStep(String id, String path) {
        IndexedStep step = reader.steps(id)
                .find(path)
                .orElseThrow(() -> RunReader.unknownStep(id, path))
                .step();
        if (step.history().hasSucceeded()
                && reader.end(id, step.attempts().getLast()).orElse(null) instanceof RunEvent.Succeeded end)
            return end.value();
        throw ApiException.conflict("Step " + path + " of run " + id + " has no result, because it has not succeeded.");
    }

    /** The result of a map is a list of saved values. They share the limits. */
    private ValueOutline outline(Value value, ValueOutline.Limits limits, long mostBytes) {
        if (value.saved().bytes().length == 0) return new ValueOutline("null", null, true);
        if (!value.isList()) return storage().outline(value.saved(), limits);
        if (value.sizeBytes() > ValueOutline.MOST_BYTES) return ValueOutline.unread("it is a very long list");
        List<Value> items = values().items(value);
        int count = Math.min(items.size(), Math.min(limits.itemsEach(), limits.items()));
        int share = Math.max(1, limits.items() / Math.max(1, count));
        var data = new ArrayList<@Nullable Object>();
        boolean isComplete = true;
        for (long bytes = 0; data.size() < count && bytes <= mostBytes; ) {
            Value item = items.get(data.size());
            ValueOutline part = outline(
                    item, new ValueOutline.Limits(limits.itemsEach(), share, limits.charsEach()), mostBytes / count);
            data.add(part.data());
            isComplete &= part.isComplete();
            bytes += item.sizeBytes();
        }
        int rest = items.size() - data.size();
        if (rest > 0) data.add(ValueOutline.GAP + " " + rest + " more");
        return new ValueOutline(LIST, data, isComplete && rest == 0);
    }

    private RunStorage storage() {
        return reader.client().storage();
    }

    private Values values() {
        return new Values(storage(), ClassLoader.getPlatformClassLoader());
    }
}
