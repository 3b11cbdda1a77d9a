package io.mobula.run.earlier;

import static io.mobula.run.earlier.Form.MILLIS;
import static io.mobula.run.earlier.Form.TEXT;
import static io.mobula.run.earlier.Form.message;
import static io.mobula.run.earlier.Format.positional;
import static io.mobula.run.earlier.Layout.field;
import static io.mobula.run.earlier.Layout.ifMore;
import static io.mobula.run.earlier.Layout.list;
import static io.mobula.run.earlier.Layout.map;
import static io.mobula.run.earlier.Layout.number;
import static io.mobula.run.earlier.Layout.oneOf;
import static io.mobula.run.earlier.Layout.text;

import io.mobula.run.earlier.Layout.Variant;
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
            40, VERSION_RECORD,
            41, positional(CHECK),
            42, positional(text(1), number(3), text(4), field(2, message(VERSION))), // Pin
            43, positional(PARTITION_SET),
            44, positional(list(1, RECIPE)), // RecipeStore.Recipes
            45, positional(text(1)), // ModelStore.Recorded
            46, positional(map(1, TEXT)), // VersionContents.SourceFiles
            47, Format.PLAIN_TEXT); // StoreUsers.JournalId

    private AssetFormats() {}
}
