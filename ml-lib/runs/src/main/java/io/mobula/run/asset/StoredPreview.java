package io.mobula.run.asset;

import io.mobula.run.record.Field;
import java.util.List;
import java.util.Optional;

/** The stored form of the public {@code TablePreview}, which explains the components and limits their sizes. */
public record StoredPreview(
        @Field(1) List<Column> columns,
        @Field(2) int columnCount,
        @Field(3) long rowCount,
        @Field(4) List<Row> rows) {
    public record Column(@Field(1) String name, @Field(2) String type) {
        private boolean isCut() {
            return name.contains("…") || type.contains("…");
        }
    }

    public record Row(@Field(1) List<String> cells) {}

    /** All columns of the table. Empty if the preview has dropped or cut one. */
    public Optional<List<Column>> schema() {
        boolean isWhole = columns.size() == columnCount && columns.stream().noneMatch(Column::isCut);
        return isWhole ? Optional.of(columns) : Optional.empty();
    }
}
