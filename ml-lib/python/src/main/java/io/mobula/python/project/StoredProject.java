package io.mobula.python.project;

import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.List;
import java.util.Optional;

/**
 * A {@link PackedProject} with its {@link Environment}, as the definition of a workflow file holds it.
 *
 * @param code the hash of the files and the lock
 * @param lock the hash of all that decides the packages
 */
@StoredRecord(100)
@SuppressWarnings("ArrayRecordComponent") // never compared or changed
record StoredProject(
        @Field(1) String code,
        @Field(2) String python,
        @Field(3) Optional<String> lock,
        @Field(4) List<String> preload,
        @Field(5) byte[] archive) {}
