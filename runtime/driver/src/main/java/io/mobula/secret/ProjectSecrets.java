package io.mobula.secret;

import io.mobula.api.spi.ProjectName;
import io.mobula.api.spi.SecretStore;

/** The secrets of one project, and the keys of its {@linkplain SealedValues sealed values}. Those keys decrypt no stored secret. */
public interface ProjectSecrets extends SecretStore {
    /** Gives the secrets of each project. Does not block. */
    interface Source {
        ProjectSecrets of(ProjectName project);
    }

    /** The key for new values. */
    String valueKey();

    /** The key of a saved value: the current one, or one that {@link #reencrypt} has kept. */
    String valueKey(long keyId);
}
