package io.mobula.tune.view;

import io.mobula.tune.Display;
import io.mobula.workflow.StepContext;

/** Shows the progress of a sweep to the user. Only for the thread that waits for the sweep. */
public sealed interface SweepView permits LineView, TableView, NoView {
    /** Shows the current progress. Called several times a second. */
    void show(Frame frame);

    /** Shows the final state, which stays on the screen. */
    void finish(Frame frame);

    /** Returns the view for standard output. */
    static SweepView of(Display display) {
        if (display == Display.NONE) return new NoView();
        boolean redraws = display == Display.AUTO && StepContext.find().isEmpty() && Terminal.canRedraw();
        return redraws ? new TableView(System.out, Terminal.standard()) : new LineView(System.out);
    }
}
