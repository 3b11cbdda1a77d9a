package io.mobula.bytecode;

/**
 * One instruction of a method that reads or changes a static field.
 *
 * @param holder internal name of the class in the instruction: the declaring class or a subclass of it
 * @param method the method with the access, {@code com/app/Main.run()V}
 * @param line the line in the source; 0 if the class file has no line numbers
 */
record StaticAccess(String holder, String field, Kind kind, String method, int line) {
    enum Kind {
        READS,
        ASSIGNS,
        /** Changes the object or the array that the static holds. */
        CHANGES,
        /** Takes the next number of a random generator. */
        DRAWS
    }

    record Field(String holder, String name) {}

    static StaticAccess of(Field field, Kind kind, String method, int line) {
        return new StaticAccess(field.holder, field.name, kind, method, line);
    }
}
