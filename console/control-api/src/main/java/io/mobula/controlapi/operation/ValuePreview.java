package io.mobula.controlapi.operation;

import io.mobula.api.spi.ValueOutline;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

/** A value of the user as JSON text, which keeps all digits of its numbers. */
public record ValuePreview(String type, long sizeBytes, boolean complete, String json) {
    private static final ObjectWriter PRETTY = JsonMapper.shared()
            .writer()
            .with(new DefaultPrettyPrinter(
                            Separators.createDefaultInstance().withObjectNameValueSpacing(Separators.Spacing.AFTER))
                    .withArrayIndenter(DefaultIndenter.SYSTEM_LINEFEED_INSTANCE));

    public static ValuePreview of(ValueOutline outline, long sizeBytes) {
        return new ValuePreview(
                outline.type(), sizeBytes, outline.isComplete(), PRETTY.writeValueAsString(outline.data()));
    }
}
