package io.mobula.session.host;

import io.mobula.api.ObjectId;
import io.mobula.core.actor.CallKey;
import io.mobula.core.actor.SavedAnswer;
import io.mobula.core.id.ProcessId;
import io.mobula.core.message.Failure;
import io.mobula.core.message.Outcome;
import io.mobula.wire.value.Encoded;
import io.mobula.wire.value.RefsPort;
import io.mobula.wire.value.ValueCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Converts saved answers to arrays that every codec can write. They are stored in a snapshot beside the actor's state.
 */
public final class SavedAnswerCodec {
    private enum Kind {
        VALUE,
        FAILURE,
        /** The answer does not survive a restart of the actor. */
        LOST
    }

    /** The arrays have only classes of the JDK. */
    private static final ValueCodec CODEC = new ValueCodec(ClassLoader.getPlatformClassLoader());

    private SavedAnswerCodec() {}

    /** One answer as bytes, for a place outside snapshots. */
    public static byte[] encode(SavedAnswer answer) {
        return CODEC.encode(part(answer), RefsPort.NONE).bytes();
    }

    public static SavedAnswer decode(byte[] bytes) {
        return answer((Object[]) Objects.requireNonNull(CODEC.decode(new Encoded(bytes, List.of()), RefsPort.NONE)));
    }

    static Object[] write(List<SavedAnswer> answers) {
        return answers.stream().map(SavedAnswerCodec::part).toArray();
    }

    private static Object[] part(SavedAnswer answer) {
        CallKey call = answer.call();
        ProcessId caller = call.caller();
        Kind kind = kind(answer.outcome());
        return new Object[] {
            caller.isNode(),
            new int[] {caller.number(), caller.executor(), caller.incarnation(), call.lane()},
            new long[] {call.number(), answer.object().high(), answer.object().low()},
            kind.name(),
            bytes(answer.outcome(), kind),
            kind == Kind.FAILURE ? application(answer.outcome()).types().toArray(String[]::new) : new String[0]
        };
    }

    private static Kind kind(Outcome outcome) {
        return switch (outcome) {
            case Outcome.Inline inline -> inline.value() instanceof Encoded ? Kind.VALUE : Kind.LOST;
            case Outcome.Failed(Failure.Application failure) ->
                failure.error() instanceof Encoded error && error.refs().isEmpty() ? Kind.FAILURE : Kind.LOST;
            case Outcome.Stored _, Outcome.Failed _ -> Kind.LOST;
        };
    }

    private static byte[] bytes(Outcome outcome, Kind kind) {
        return switch (kind) {
            case VALUE -> ((Encoded) ((Outcome.Inline) outcome).value()).bytes();
            case FAILURE -> ((Encoded) application(outcome).error()).bytes();
            case LOST -> new byte[0];
        };
    }

    private static Failure.Application application(Outcome outcome) {
        return (Failure.Application) ((Outcome.Failed) outcome).failure();
    }

    static List<SavedAnswer> read(Object[] parts) {
        var answers = new ArrayList<SavedAnswer>();
        for (Object part : parts) answers.add(answer((Object[]) part));
        return answers;
    }

    private static SavedAnswer answer(Object[] part) {
        int[] caller = (int[]) part[1];
        long[] numbers = (long[]) part[2];
        var id = new ProcessId(
                (boolean) part[0] ? ProcessId.Kind.NODE : ProcessId.Kind.DRIVER, caller[0], caller[1], caller[2]);
        var call = new CallKey(id, caller[3], numbers[0]);
        var object = new ObjectId(numbers[1], numbers[2]);
        var value = new Encoded((byte[]) part[4], List.of());
        return switch (Kind.valueOf((String) part[3])) {
            case VALUE -> new SavedAnswer(call, object, new Outcome.Inline(value, List.of()));
            case FAILURE ->
                new SavedAnswer(
                        call, object, new Outcome.Failed(new Failure.Application(value, List.of((String[]) part[5]))));
            case LOST -> SavedAnswer.lost(call, object);
        };
    }
}
