package io.mobula.migration;

import static io.mobula.migration.Form.MILLIS;
import static io.mobula.migration.Form.TEXT;
import static io.mobula.migration.Form.message;
import static io.mobula.migration.Format.positional;
import static io.mobula.migration.Layout.field;
import static io.mobula.migration.Layout.ifMore;
import static io.mobula.migration.Layout.list;
import static io.mobula.migration.Layout.map;
import static io.mobula.migration.Layout.number;
import static io.mobula.migration.Layout.oneOf;
import static io.mobula.migration.Layout.text;

import io.mobula.migration.Layout.Variant;
import java.util.Map;

/** The earlier formats of assets, partitions and models, and of a workflow's files and metadata. */
final class AssetFormats {
    private static final Form DATE = message(text(1));

    private static final Layout PARTITION_SET = oneOf(
            new Variant(1, 1, message(number(1), field(2, DATE), list(3, DATE), text(4))), // Periods
            new Variant(2, 2, message(list(1, TEXT))), // Names
            new Variant(3, 3, message(text(1)))); // Added

    private static final Form PARTITION = message(text(1), list(2, message(number(1), number(2), text(3))));
    private static final Form MAPPING = message(number(1), number(2));
    private static final Form PRODUCER = message(text(1), text(2), text(3), text(4), number(5), text(6));
    private static final Layout CHECK = Layout.of(text(1), number(2), number(3), text(4));

    private static final Form REPORT =
            message(Layout.of(text(1), map(2, TEXT), list(3, message(CHECK))).disguised(HiddenMetadata::reveal));

    private static final Layout VERSION = Layout.of(
            text(1),
            field(2, REPORT),
            number(3),
            list(4, MILLIS),
            list(5, PRODUCER),
            map(6, TEXT),
            ifMore(list(7, PARTITION)),
            ifMore(map(8, MAPPING)));

    static final Format VERSION_RECORD = positional(VERSION);
    static final Form RECIPE = message(text(1), text(2), list(3, message(PARTITION_SET)), map(4, MAPPING));
    static final Form METADATA = message(list(1, TEXT), map(2, TEXT), list(3, TEXT));

    static final Map<Integer, Format> ALL = Map.of(
            Kinds.ASSET_VERSION, VERSION_RECORD,
            Kinds.CHECK_RESULT, positional(CHECK),
            Kinds.PIN, positional(text(1), number(3), text(4), field(2, message(VERSION))),
            Kinds.PARTITION_SET, positional(PARTITION_SET),
            Kinds.RECIPES, positional(list(1, RECIPE)),
            Kinds.MODEL_VERSION, positional(text(1)),
            Kinds.SOURCE_FILES, positional(map(1, TEXT)),
            Kinds.JOURNAL_ID, Format.PLAIN_TEXT);

    private AssetFormats() {}
}
