package io.mobula.workflow.file.body;

import io.mobula.api.Task;
import io.mobula.workflow.file.expression.Expression;
import io.mobula.workflow.file.expression.Sources;
import io.mobula.workflow.spi.TableProvider;
import io.mobula.workflow.spi.TableStep;
import java.util.List;

/** Makes the body of a step {@code table}. Its result is the number of rows. */
public record TableRecipe(TableStep step) implements Recipe {
    @Override
    public List<Expression> expressions() {
        return List.of();
    }

    @Override
    public Task<?> body(Sources sources) {
        return () -> provider().run(step);
    }

    static TableProvider provider() {
        return TableProvider.find().orElseThrow(() -> new MissingModuleException(TableProvider.MISSING));
    }

    /** As a recipe, its operators count as the code of the asset. */
    @Override
    public boolean isConstant() {
        return false;
    }
}
