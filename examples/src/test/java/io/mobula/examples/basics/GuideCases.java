package io.mobula.examples.basics;

import io.mobula.api.Mobula;

/** Runs the code that the guides to tasks, actors and objects show after their first programs. */
public final class GuideCases {
    private GuideCases() {}

    public static void main(String[] arguments) {
        try (Mobula mobula = Mobula.connect()) {
            TaskCases.run(mobula);
            ActorCases.run(mobula);
            ObjectCases.run(mobula);
        }
    }
}
