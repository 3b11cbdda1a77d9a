package io.mobula.access;

import io.mobula.api.spi.Journal;
import io.mobula.api.spi.Transaction;
import io.mobula.call.ProjectTokens;
import io.mobula.credential.Grants;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A token of a person or a service, as the journal stores it: with a hash in place of its value.
 *
 * <p>Unlimited tokens lie in one folder, and those with projects or an expiry in another. A name is unique across both.
 */
public record NamedToken(
        String name, Grants grants, Optional<Instant> expiresAt, Instant createdAt, String createdBy, String sha256) {
    public static final String PREFIX = ProjectTokens.PREFIX;

    private static final String UNLIMITED = "access/tokens/";
    private static final String LIMITED = "access/limited-tokens/";
    private static final int ID_CHARS = 16;

    /** All tokens, also expired ones, in the order of their names. */
    public static List<NamedToken> readAll(Journal journal) {
        return Stream.of(UNLIMITED, LIMITED)
                .flatMap(folder -> journal.listAll(folder).stream())
                .map(stream -> decode(stream.header()))
                .sorted(Comparator.comparing(NamedToken::name))
                .toList();
    }

    /** Tells this token from an earlier one with the same name. */
    public String id() {
        return sha256.substring(0, ID_CHARS);
    }

    public boolean isExpired(Instant now) {
        return expiresAt.isPresent() && !now.isBefore(expiresAt.get());
    }

    /** Stores this token, unless its name is taken. */
    public Transaction creation() {
        return new Transaction()
                .expect(UNLIMITED + name, Journal.ABSENT)
                .expect(LIMITED + name, Journal.ABSENT)
                .setHeader((isLimited() ? LIMITED : UNLIMITED) + name, encode());
    }

    /** The token that a stream of the journal holds; empty for other streams. */
    public static Optional<NamedToken> of(Journal.Stream stream) {
        return stream.name().startsWith(UNLIMITED) || stream.name().startsWith(LIMITED)
                ? Optional.of(decode(stream.header()))
                : Optional.empty();
    }

    public static Transaction deletion(String name) {
        return new Transaction().delete(UNLIMITED + name).delete(LIMITED + name);
    }

    private boolean isLimited() {
        return expiresAt.isPresent()
                || grants.cluster().isEmpty()
                || !grants.projects().isEmpty();
    }

    private byte[] encode() {
        ObjectNode json = JsonMapper.shared()
                .createObjectNode()
                .put("name", name)
                .put("role", grants.toString())
                .put("createdAt", createdAt.toString())
                .put("createdBy", createdBy)
                .put("sha256", sha256);
        expiresAt.ifPresent(time -> json.put("expiresAt", time.toString()));
        return JsonMapper.shared().writeValueAsBytes(json);
    }

    private static NamedToken decode(byte[] header) {
        JsonNode json = JsonMapper.shared().readTree(header);
        return new NamedToken(
                json.required("name").asString(),
                Grants.parse(json.required("role").asString()),
                json.optional("expiresAt").map(time -> Instant.parse(time.asString())),
                Instant.parse(json.required("createdAt").asString()),
                json.required("createdBy").asString(),
                json.required("sha256").asString());
    }
}
