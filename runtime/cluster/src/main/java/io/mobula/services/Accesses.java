package io.mobula.services;

import io.mobula.call.Access;
import io.mobula.call.Token;
import io.mobula.cli.job.Target;

/** Converts the command line's token and CA certificate to the runtime's {@link Access}. */
final class Accesses {
    private Accesses() {}

    static Access of(Target target) {
        return Access.of(Token.of(target.token()), target.ca())
                .about(target.project())
                .through(target.tunnels());
    }
}
