package io.mobula.session.value;

import io.mobula.api.error.CaptureException;
import io.mobula.api.error.ErrorCode;
import io.mobula.api.spi.Body;
import io.mobula.api.spi.CaptureErrors;
import io.mobula.wire.value.Unshippable;

/** Creates the exception for a captured value that cannot be sent. */
final class CaptureRefusal {
    private CaptureRefusal() {}

    /** Names the innermost lambda, because a library's lambda may wrap the user's. */
    static CaptureException of(Body body, Unshippable refusal) {
        var why = new CaptureErrors.Problem(refusal.reason(), refusal.remedy());
        ErrorCode code =
                refusal.code().type() == CaptureException.class ? refusal.code() : ErrorCode.CAPTURE_UNSHIPPABLE;
        return refusal.lambda()
                .map(in -> CaptureErrors.unshippable(code, Body.of(in.lambda()), in.index(), in.path(), why))
                .orElseGet(() ->
                        CaptureErrors.unshippable(code, body, refusal.index().orElse(0), refusal.path(), why));
    }
}
