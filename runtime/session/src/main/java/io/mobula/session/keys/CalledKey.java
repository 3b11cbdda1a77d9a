package io.mobula.session.keys;

/** The receiver of a call. */
record CalledKey(GroupName group, String key) {
    static CalledKey of(KeyCall<?> call) {
        return new CalledKey(call.group(), call.request().key());
    }

    String describe() {
        return group.describe(key);
    }
}
