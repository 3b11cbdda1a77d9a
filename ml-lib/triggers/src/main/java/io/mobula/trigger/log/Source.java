package io.mobula.trigger.log;

import io.mobula.run.log.RunSummary;
import io.mobula.run.log.StoredInterval;
import io.mobula.run.record.Field;
import io.mobula.run.view.Words;
import io.mobula.trigger.Missed;
import io.mobula.trigger.core.Schedule;
import io.mobula.trigger.files.S3Access;
import io.mobula.trigger.files.S3Listing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The kind of event for which a trigger waits. {@code toString} describes it to users. */
public sealed interface Source {
    /** The word for these events, such as {@code schedule}. */
    default String kind() {
        return switch (this) {
            case Times _ -> "schedule";
            case Once _ -> "once";
            case Deadline _ -> "deadline";
            case Webhook _ -> "webhook";
            case NewFiles _ -> "files";
            case RunEnds _ -> "after";
            case Changed _ -> "changed";
            case Stale _ -> "stale";
        };
    }

    /** The part that decides which events exist. While it stays the same, a changed trigger keeps its progress. */
    Object subject();

    /** @param unless the time starts no run if this has arrived */
    @Field(1)
    record Times(
            @Field(1) Schedule schedule,
            @Field(2) Missed missed,
            @Field(3) Optional<Arrival> unless) implements Source {
        @Override
        public Object subject() {
            return schedule;
        }

        @Override
        public String toString() {
            return schedule + unless.map(arrival -> ", unless " + arrival).orElse("");
        }
    }

    /** A single time. It fires however late. */
    @Field(8)
    record Once(@Field(1) Instant time) implements Source {
        @Override
        public Object subject() {
            return time;
        }

        @Override
        public String toString() {
            return "once at " + time;
        }
    }

    /** @param schedule the trigger whose runs must succeed within this time after their scheduled times */
    @Field(7)
    record Deadline(@Field(1) String schedule, @Field(2) Duration within) implements Source {
        @Override
        public Object subject() {
            return List.of("deadline", schedule);
        }

        @Override
        public String toString() {
            return "deadline of " + schedule + ": " + Words.time(within);
        }
    }

    /** An event that is expected within some time before each time of a schedule. */
    record Arrival(
            @Field(1) Kind kind,
            @Field(2) String name,
            @Field(3) Duration within) {
        public enum Kind {
            /** The trigger with this name has had a cause. */
            FIRED,
            /** A run of the workflow with this name has succeeded. */
            SUCCEEDED
        }

        @Override
        public String toString() {
            return name + " has " + Words.of(kind) + " within " + Words.time(within);
        }
    }

    /** @param secret the name of the secret with which requests are signed */
    @Field(2)
    record Webhook(@Field(1) String secret) implements Source {
        @Override
        public Object subject() {
            return "webhook";
        }

        @Override
        public String toString() {
            return "webhook signed with the secret " + secret;
        }
    }

    /** @param location an absolute path, or {@code s3://bucket/folder} */
    @Field(3)
    record NewFiles(
            @Field(1) String location,
            @Field(2) String glob,
            @Field(3) Duration interval,
            @Field(value = 4, as = StoredS3Access.class) S3Access s3)
            implements Source {
        public static final String ALL = "**";

        public boolean isInS3() {
            return location.startsWith(S3Listing.SCHEME);
        }

        public NewFiles withGlob(String other) {
            return new NewFiles(location, other, interval, s3);
        }

        public boolean hasLocationOf(NewFiles other) {
            return withGlob(other.glob).subject().equals(other.subject());
        }

        @Override
        public Object subject() {
            // Only in S3 can a further slash name other files.
            return List.of(isInS3() ? location : (location + "/").replaceAll("/+", "/"), glob, s3.endpoint());
        }

        @Override
        public String toString() {
            return "files " + (glob.equals(ALL) ? "" : glob + " ") + "in " + location;
        }
    }

    /** @param interval the time between two looks */
    @Field(5)
    record Stale(@Field(1) String asset, @Field(2) Duration interval) implements Source {
        @Override
        public Object subject() {
            return List.of("stale", asset);
        }

        @Override
        public String toString() {
            return "stale " + asset;
        }
    }

    /** @param assets sorted */
    @Field(6)
    record Changed(@Field(1) List<String> assets, @Field(2) Duration interval) implements Source {
        @Override
        public Object subject() {
            return List.of("changed", assets);
        }

        @Override
        public String toString() {
            return "changed " + String.join(" and ", assets);
        }
    }

    /** @param ends sorted */
    @Field(4)
    record RunEnds(@Field(1) String workflow, @Field(2) List<RunSummary.State> ends) implements Source {
        @Override
        public Object subject() {
            return List.of(workflow, ends);
        }

        @Override
        public String toString() {
            return "after " + workflow + ": " + ends.stream().map(Words::of).collect(Collectors.joining(" or "));
        }
    }

    /** See {@link Schedule#intervalAt}. Empty unless this is a schedule. */
    default Optional<StoredInterval> intervalAt(long timeMillis) {
        return this instanceof Times times ? Optional.of(times.schedule().intervalAt(timeMillis)) : Optional.empty();
    }
}
