package io.mobula.trigger;

import io.mobula.api.error.CodedException;
import java.util.Map;

/** Thrown when a request to a trigger or a backfill is refused. */
public final class TriggerException extends CodedException {
    private static final long serialVersionUID = 1L;

    /** The kind of failure. Each kind has its own remedy. */
    public enum Code {
        /**
         * No trigger has this name, or it is no webhook. Remedy: See {@code mobula triggers}, also with
         * {@code --local}.
         */
        TRIGGER_UNKNOWN,
        /** A webhook was called during its pause. Remedy: Resume the trigger, and send the request again. */
        TRIGGER_PAUSED,
        /** 1,000 causes wait for the end of a run. Remedy: End that run, or choose another rule for overlaps. */
        TRIGGER_QUEUE_FULL,
        /**
         * The signature is missing, wrong or too old. Remedy: See
         * <a href="{@docRoot}/../triggers.html#webhooks">webhooks</a>.
         */
        WEBHOOK_SIGNATURE_INVALID,
        /** No backfill has this id. Remedy: See {@code mobula backfill}. */
        BACKFILL_UNKNOWN,
        /**
         * A change or a removal would drop <a href="{@docRoot}/../triggers.html#changing-a-trigger">waiting work</a>.
         * Remedy: Let that work start first, or add {@code --drop-waiting}.
         */
        TRIGGER_HAS_WAITING_WORK
    }

    private final Code code;
    private final String detail;

    public TriggerException(Code code, String detail) {
        super(code.name(), detail, Map.of(), null);
        this.code = code;
        this.detail = detail;
    }

    public Code code() {
        return code;
    }

    @Override
    public String codeName() {
        return code.name();
    }

    @Override
    public String detail() {
        return detail;
    }
}
