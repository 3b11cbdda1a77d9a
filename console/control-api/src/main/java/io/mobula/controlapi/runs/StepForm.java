package io.mobula.controlapi.runs;

import io.mobula.controlapi.operation.ApiRequest;

/** The form in which a request wants the steps of a run. */
enum StepForm {
    /** One step for each entry of the run's history. */
    RECORDED,
    /** As {@link StepFolding} makes them. */
    FOLDED;

    static StepForm of(ApiRequest request) {
        return Boolean.parseBoolean(request.query("fold").orElseThrow()) ? FOLDED : RECORDED;
    }
}
