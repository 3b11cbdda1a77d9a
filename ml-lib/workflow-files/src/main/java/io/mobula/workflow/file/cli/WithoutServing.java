package io.mobula.workflow.file.cli;

import io.mobula.api.Mobula;
import io.mobula.workflow.spi.DeploymentFiles;
import io.mobula.yaml.Mistake;
import io.mobula.yaml.Place;
import java.nio.file.Path;
import java.util.Map;

/** Refuses all work with deployments, on a class path that lacks the library for serving. */
final class WithoutServing implements DeploymentFiles {
    private static final String MISSING =
            "deployments need the library for serving. Add the dependency io.mobula:mobula-ml";

    @Override
    public Opened open(Path file) {
        throw new Mistake(Place.startOf(file.toString()), MISSING);
    }

    @Override
    public Map<String, Long> versions(Mobula mobula) {
        throw new IllegalArgumentException(MISSING);
    }

    @Override
    public void remove(String name, Mobula mobula) {
        throw new IllegalArgumentException(MISSING);
    }
}
