package io.mobula.migration;

import static io.mobula.migration.Form.TEXT;
import static io.mobula.migration.Layout.list;
import static io.mobula.migration.Layout.map;
import static io.mobula.migration.Layout.text;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The earlier layout of a claim. It ended with one map of texts. For a workflow, that had the sizes of each pool in English
 * words. For a deployment, it had the keys {@code hash} and {@code version}.
 */
final class ClaimLayout {
    private static final int POOLS = 3;
    private static final int DEPLOYED = 4;
    /** The map has this number only until it is revealed. */
    private static final int FACTS = 100;

    private static final String HASH = "hash";
    private static final String VERSION = "version";
    private static final String RATE = "a start every ";
    private static final Pattern SIZE = Pattern.compile("(\\d+) slots?|" + RATE + "([\\d.hms]+)");

    static final Layout CLAIM =
            Layout.of(text(1), list(2, TEXT), map(FACTS, TEXT)).disguised(ClaimLayout::fromFacts);

    private ClaimLayout() {}

    /** A pool may be named {@code hash}, so the value tells the two kinds apart. */
    private static Fields fromFacts(Fields claim) {
        var deployed = new Fields();
        for (Fields fact : claim.messages(FACTS)) {
            String key = fact.text(1);
            Matcher sizes = SIZE.matcher(fact.text(2));
            if (sizes.lookingAt())
                do claim.add(POOLS, new Fields().add(1, key).add(2, size(sizes)));
                while (sizes.find());
            else if (key.equals(HASH)) deployed.add(1, fact.text(2));
            else if (key.equals(VERSION)) deployed.add(2, Long.parseLong(fact.text(2)));
        }
        return (deployed.has(1) ? claim.add(DEPLOYED, deployed) : claim).remove(FACTS);
    }

    private static Fields size(Matcher words) {
        if (words.group(1) != null) return new Fields().add(1, Long.parseLong(words.group(1)));
        Duration interval = Duration.parse("PT" + words.group(2));
        return new Fields()
                .add(1, Integer.MAX_VALUE)
                .add(2, new Fields().add(1, interval.toSeconds()).add(2, interval.toNanosPart()));
    }
}
