package io.mobula.controlapi.operation;

import java.util.Locale;
import java.util.function.Predicate;

/** Matches the texts that contain the parameter {@code search}, in upper or lower case. */
public record TextSearch(String lowerCase) implements Predicate<String> {
    public TextSearch(ApiRequest request) {
        this(request.query("search").orElse("").toLowerCase(Locale.ROOT));
    }

    public boolean matchesAll() {
        return lowerCase.isEmpty();
    }

    @Override
    public boolean test(String text) {
        return matchesAll() || text.toLowerCase(Locale.ROOT).contains(lowerCase);
    }
}
