package io.mobula.controlapi.keys;

import io.mobula.api.spi.KeyAdmin;
import io.mobula.api.spi.KeyAdmin.Name;
import io.mobula.api.spi.KeyAdmin.Selection;
import io.mobula.api.spi.PrintableText;
import io.mobula.controlapi.operation.ApiException;
import io.mobula.controlapi.operation.ApiRequest;
import io.mobula.controlapi.operation.Backend;
import io.mobula.controlapi.operation.Handler;
import io.mobula.controlapi.operation.Operations;
import io.mobula.controlapi.operation.Page;
import io.mobula.controlapi.operation.Reply;
import io.mobula.controlapi.operation.ValuePreview;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntBiFunction;

/** Lists, inspects and deletes actors by key. */
public record KeyOperations(Backend backend) implements Operations {
    /** It has no total, because counting would read all keys. */
    private record KeyPage(List<String> items, Optional<String> nextCursor) {}

    private record KeyDetails(
            String key,
            KeyAdmin.KeyState state,
            Optional<String> node,
            ValuePreview snapshot,
            List<KeyAdmin.SavedMap> maps,
            long mapCount,
            List<KeyAdmin.Timer> timers,
            long timerCount) {}

    @Override
    public Map<String, Handler> handlers() {
        return Map.of(
                "listActorsByKey", this::names,
                "removeActorsByKey", this::remove,
                "listKeys", this::keys,
                "getKey", this::inspect,
                "deleteKey", this::delete,
                "getKeyActivity", this::activity,
                "interruptKey", this::interrupt,
                "repeatFailedWork", request -> changeFailed(request, admin()::repeatFailed),
                "discardFailedWork", request -> changeFailed(request, admin()::discardFailed));
    }

    private Reply activity(ApiRequest request) {
        return Reply.json(admin().activity(name(request), request.query("key")));
    }

    private Reply interrupt(ApiRequest request) {
        request.setAuditSubject(name(request).text() + ": " + key(request));
        return change(() -> {
            if (!admin().interrupt(name(request), key(request)))
                throw ApiException.conflict("The key runs no call now.");
        });
    }

    private static Reply changeFailed(ApiRequest request, ToIntBiFunction<Name, Selection> change) {
        var which = new Selection(request.query("key"), request.query("id"));
        request.setAuditSubject(name(request).text() + ": " + which.text());
        return change(() -> {
            if (change.applyAsInt(name(request), which) == 0)
                throw ApiException.notFound("No such send or timer waits for its next attempt.");
        });
    }

    private Reply names(ApiRequest request) {
        KeyAdmin admin = admin();
        Page<Name> names = Page.of(admin.names(), request.paging());
        return Reply.json(new Page<>(
                names.items().stream()
                        .flatMap(name -> admin.summary(name).stream())
                        .toList(),
                names.total(),
                names.nextCursor()));
    }

    private Reply keys(ApiRequest request) {
        int limit = request.paging().limit();
        List<String> found = admin().keys(
                        name(request),
                        request.query("prefix").orElse(""),
                        request.paging().cursor())
                .limit(limit + 1L)
                .toList();
        return Reply.json(
                found.size() > limit
                        ? new KeyPage(found.subList(0, limit), Optional.of(found.get(limit - 1)))
                        : new KeyPage(found, Optional.empty()));
    }

    private Reply inspect(ApiRequest request) {
        KeyAdmin.Key key = admin().inspect(name(request), key(request)).orElseThrow(() -> unknown(request));
        return Reply.json(new KeyDetails(
                key.key(),
                key.state(),
                key.node(),
                ValuePreview.of(key.snapshot(), key.snapshotBytes()),
                key.maps(),
                key.mapCount(),
                key.timers(),
                key.timerCount()));
    }

    private Reply delete(ApiRequest request) {
        request.setAuditSubject(name(request).text() + ": " + key(request));
        return change(() -> {
            if (!admin().delete(name(request), key(request))) throw unknown(request);
        });
    }

    private Reply remove(ApiRequest request) {
        request.setAuditSubject(name(request).text());
        return change(() -> admin().remove(name(request)));
    }

    private static Reply change(Runnable change) {
        try {
            change.run();
            return Reply.noContent();
        } catch (IllegalStateException inUse) {
            throw ApiException.conflict(inUse.getMessage() + ".");
        }
    }

    private KeyAdmin admin() {
        return KeyAdmin.of(backend.session());
    }

    private static Name name(ApiRequest request) {
        return new Name(
                request.query("namespace").orElseThrow(), request.query("name").orElseThrow());
    }

    private static String key(ApiRequest request) {
        return request.query("key").orElseThrow();
    }

    private static ApiException unknown(ApiRequest request) {
        return ApiException.notFound(PrintableText.of("%s has no key '%s'. It was deleted, or has never been called."
                .formatted(name(request).text(), key(request))));
    }
}
