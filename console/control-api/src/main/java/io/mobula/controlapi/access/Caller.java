package io.mobula.controlapi.access;

import io.mobula.credential.Grants;
import io.mobula.credential.Role;

/**
 * The sender of a request.
 *
 * @param tokenId identifies the token behind the name, so that a login ends when its token is revoked, even if the name
 *     is used again. For a person, it holds the name and the groups
 */
public record Caller(String user, Grants grants, String tokenId) {
    /** The name of a caller who has shown no token. */
    public static final String ANONYMOUS = "anonymous";

    /** The holder of the cluster's token. */
    public static final Caller CLUSTER = new Caller("cluster", Grants.everywhere(Role.ADMIN), "cluster");

    /** Whether the caller has logged in with the provider. */
    boolean isPerson() {
        return tokenId.startsWith(People.ID_PREFIX);
    }
}
