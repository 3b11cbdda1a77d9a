package io.mobula.run.log;

import io.mobula.api.spi.SavedValue;
import io.mobula.run.record.Field;
import io.mobula.run.record.StoredRecord;
import java.util.List;

/** How a body or a whole run has ended. */
@StoredRecord(2)
public sealed interface Ending {
    @Field(1)
    record Succeeded(@Field(1) Value value) implements Ending {}

    /**
     * The body or the run has failed.
     *
     * @param causes the paths of the steps that a retry must run again
     */
    @Field(2)
    record Failed(@Field(1) Failure failure, @Field(2) List<String> causes) implements Ending {
        public Failed(Failure failure) {
            this(failure, List.of(failure.step()));
        }
    }

    default List<SavedValue.File> files() {
        return switch (this) {
            case Succeeded succeeded -> succeeded.value().saved().files();
            case Failed failed -> failed.failure().thrown().exception().saved().files();
        };
    }
}
