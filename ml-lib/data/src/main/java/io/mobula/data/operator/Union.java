package io.mobula.data.operator;

import io.mobula.data.IfColumnsDiffer;
import io.mobula.data.plan.Job;
import io.mobula.data.plan.Plan;
import io.mobula.data.plan.Stage;
import io.mobula.data.sql.UnitedSchema;
import java.util.List;
import java.util.stream.Stream;

/** The rows of one table, and then those of another. */
public record Union(Plan first, Plan second, IfColumnsDiffer rule) implements Plan {
    @Override
    public Stage open(Job job) {
        Stage one = job.open(first);
        Stage other = job.open(second);
        var united = new UnitedSchema(job.session(), rule, "the first table of a union", one.schema());
        united.add("the second", other.schema());
        var conform = new Columns.Conform(united.schema());
        return new Stage(
                united.schema(),
                () -> Stream.of(one, other)
                        .map(stage -> stage.schema().equals(conform.target()) ? stage : stage.then(job, conform))
                        .flatMap(stage -> stage.chains().stream())
                        .toList());
    }

    @Override
    public String describe() {
        return "union";
    }

    @Override
    public List<Plan> inputs() {
        return List.of(first, second);
    }
}
