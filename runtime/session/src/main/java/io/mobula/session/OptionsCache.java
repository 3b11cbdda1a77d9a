package io.mobula.session;

import io.mobula.api.spi.Body;
import io.mobula.api.spi.BodyCode;
import io.mobula.core.message.Share;
import io.mobula.core.owner.TaskOptions;
import io.mobula.process.Shapes;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The options of the task submitted last: loops submit the same body with the same settings again and again. */
final class OptionsCache {
    private record Entry(
            TaskSettings settings, InheritedSettings inherited, BodyCode code, String name, TaskOptions options) {}

    private final Shapes shapes;
    private final Optional<Share> share;
    private final BodyWarnings warnings;
    private volatile @Nullable Entry last;

    /** @param share the share of the job that runs all tasks; empty for the process's own job */
    OptionsCache(Shapes shapes, Optional<Share> share, BodyWarnings warnings) {
        this.shapes = shapes;
        this.share = share;
        this.warnings = warnings;
    }

    // compares identity, which is cheap; equal settings in another object only cost a new computation
    @SuppressWarnings("ReferenceEquality")
    TaskOptions of(TaskSettings settings, InheritedSettings inherited, Body body) {
        Entry entry = last;
        if (entry != null
                && entry.settings == settings
                && entry.inherited.equals(inherited)
                && entry.code == body.code()
                && entry.name.equals(body.taskName())) {
            warnings.checkCaptures(body);
            return entry.options;
        }
        warnings.check(body);
        TaskOptions options = settings.options(new RemoteSettings.JobShapes(shapes, share), inherited, body);
        last = new Entry(settings, inherited, body.code(), body.taskName(), options);
        return options;
    }
}
