package io.mobula.migration;

import static io.mobula.migration.EventLayout.ARTIFACT;
import static io.mobula.migration.Form.NUMBER;
import static io.mobula.migration.Form.TEXT;
import static io.mobula.migration.Form.message;
import static io.mobula.migration.Format.positional;
import static io.mobula.migration.Layout.field;
import static io.mobula.migration.Layout.ifMore;
import static io.mobula.migration.Layout.list;
import static io.mobula.migration.Layout.map;
import static io.mobula.migration.Layout.number;
import static io.mobula.migration.Layout.text;
import static io.mobula.migration.ValueForms.VALUE;
import static java.util.Map.entry;

import java.nio.charset.StandardCharsets;
import java.util.Map;

/** The earlier formats of registered workflows, pools, the cache and settings. */
final class DefinitionFormats {
    private static final int ZONE = 7;
    private static final int VERSION = 8;

    private static final Form VERSION_FORM =
            message(number(1), number(2), text(3), field(4, AssetFormats.METADATA), list(5, TEXT));

    /** A step and an asset with a tab between them, or with two tabs for a place. */
    private static final Form CODE_KEY = in -> {
        String[] parts = in.text().split("\t", 3);
        return new Fields()
                .add(1, parts[0])
                .add(2, parts[parts.length - 1])
                .add(3, parts.length == 3 ? 1 : 0)
                .toBytes();
    };

    private static final Format REGISTRATION = positional(
            text(1),
            text(2),
            number(3),
            text(4),
            text(5),
            ifMore(
                    list(6, message(field(1, CODE_KEY), text(2))),
                    ifMore(text(ZONE), ifMore(field(VERSION, VERSION_FORM)))));

    private static final Form POOL_SIZE = message(number(1), field(2, message(number(1), number(2))));

    private static final Format POOL_SHARES =
            positional(list(1, TEXT), map(2, NUMBER), ifMore(map(3, NUMBER), list(4, POOL_SIZE)));

    private static final Form CACHE_ENTRY = message(field(1, VALUE), ifMore(list(2, ARTIFACT)));

    /** The version of an asset in a shared entry was a whole record, with its length before it. */
    private static final Form ASSET_VERSION =
            in -> AssetFormats.VERSION_RECORD.read(in.withLength()).toBytes();

    private static final Format SHARED_ENTRY =
            positional(text(1), number(2), number(3), field(4, CACHE_ENTRY), list(5, ASSET_VERSION));

    private static final Format CAUSE =
            positional(Layout.of(text(1), text(2), list(3, TEXT), map(4, TEXT)).disguised(CauseDetails::revealSlice));

    static final Map<Integer, Format> ALL = Map.ofEntries(
            entry(Kinds.REGISTRATION, REGISTRATION),
            entry(Kinds.SOURCES, positional(field(1, VALUE), list(2, AssetFormats.RECIPE))),
            entry(Kinds.CLAIM, positional(ClaimLayout.CLAIM)),
            entry(Kinds.POOL_SHARES, POOL_SHARES),
            entry(Kinds.CACHE_RESULT, positional(number(1), field(2, CACHE_ENTRY))),
            entry(Kinds.CACHE_EXPIRY, positional(number(1))),
            entry(Kinds.RETENTION, positional(field(1, message(number(1))), number(2))), // in whole seconds
            entry(Kinds.CLEANUP_CLOCK, positional(number(1), number(2))),
            entry(Kinds.DECIDER_STARTS, positional(number(1), number(2))),
            entry(Kinds.HOST_ENTRY, Format.PLAIN_TEXT),
            entry(Kinds.CAUSE, CAUSE),
            entry(Kinds.FINGERPRINT, DefinitionFormats::factsFromLines),
            entry(Kinds.GATHERED, positional(list(1, VALUE))),
            entry(Kinds.SHARED_ENTRY, SHARED_ENTRY));

    private DefinitionFormats() {}

    /** A fingerprint was a text with one line for each fact, and tabs between its fields. */
    private static Fields factsFromLines(byte[] text) {
        var fingerprint = new Fields();
        new String(text, StandardCharsets.UTF_8).lines().forEach(line -> {
            String[] parts = line.split("\t", -1);
            int isCode = parts[2].equals("code") ? 1 : 0;
            fingerprint.add(
                    1,
                    new Fields()
                            .add(1, parts[0])
                            .add(2, parts[1])
                            .add(3, isCode)
                            .add(4, parts[3]));
        });
        return fingerprint;
    }
}
